// thread_local QString inComment;
thread_local int count = 0;
thread_local QString text;
std::jthread joined(work);
std::thread(work).detach();
