<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="zh_CN" sourcelanguage="en">
<context>
    <name>Colors</name>
    <message>
        <source>Red</source>
        <translation>红色</translation>
    </message>
    <message>
        <source>Orange</source>
        <translation>橙色</translation>
    </message>
    <message>
        <source>Yellow</source>
        <translation>黄色</translation>
    </message>
    <message>
        <source>Green</source>
        <translation>绿色</translation>
    </message>
    <message>
        <source>Teal</source>
        <translation>青色</translation>
    </message>
    <message>
        <source>Blue</source>
        <translation>蓝色</translation>
    </message>
    <message>
        <source>Purple</source>
        <translation>紫色</translation>
    </message>
    <message>
        <source>Pink</source>
        <translation>粉色</translation>
    </message>
</context>
<context>
    <name>Discovery</name>
    <message>
        <source>none of the discovered members responded</source>
        <translation>发现的成员均未响应</translation>
    </message>
    <message>
        <source>no DNS SRV records found</source>
        <translation>未找到 DNS SRV 记录</translation>
    </message>
    <message>
        <source>TLS options are set, but the cluster has no https address</source>
        <translation>已设置 TLS 选项，但集群没有 https 地址</translation>
    </message>
</context>
<context>
    <name>Error</name>
    <message>
        <source>key prefix %1</source>
        <translation>键前缀 %1</translation>
    </message>
    <message>
        <source>no members in the response</source>
        <translation>响应中没有成员</translation>
    </message>
    <message>
        <source>no token in the authentication response</source>
        <translation>认证响应中没有令牌</translation>
    </message>
    <message>
        <source>; request size: %1</source>
        <translation>；请求大小：%1</translation>
    </message>
    <message>
        <source>invalid JSON gateway response</source>
        <translation>JSON 网关的响应无效</translation>
    </message>
    <message>
        <source>the listing took too long</source>
        <translation>获取列表耗时过长</translation>
    </message>
    <message>
        <source>the listing repeated a page</source>
        <translation>获取列表时出现了重复的分页</translation>
    </message>
    <message>
        <source>the listing response has no &quot;node&quot; field</source>
        <translation>列表响应中没有“node”字段</translation>
    </message>
    <message>
        <source>the lease has expired</source>
        <translation>租约已过期</translation>
    </message>
    <message>
        <source>invalid watch event</source>
        <translation>监听事件无效</translation>
    </message>
    <message>
        <source>invalid watch response</source>
        <translation>监听响应无效</translation>
    </message>
    <message>
        <source>invalid watch message</source>
        <translation>监听消息无效</translation>
    </message>
    <message>
        <source>invalid response to a write</source>
        <translation>写入的响应无效</translation>
    </message>
    <message>
        <source>it offers no basic authentication</source>
        <translation>它不提供基本认证</translation>
    </message>
    <message>
        <source>Deleting a prefix safely needs etcd 3.3 or later. Delete its keys one by one.</source>
        <translation>安全删除前缀需要 etcd 3.3 或更高版本。请逐个删除其中的键。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::AboutBox</name>
    <message>
        <source>About</source>
        <translation>关于</translation>
    </message>
    <message>
        <source>&lt;b&gt;etcd registry browser %1&lt;/b&gt;&lt;p&gt;See every service registered in an etcd cluster. Supports the format of the npm package etcd-registry over the v2 and v3 APIs.&lt;p&gt;MIT licence</source>
        <translation>&lt;b&gt;etcd 注册中心浏览器 %1&lt;/b&gt;&lt;p&gt;查看 etcd 集群中注册的所有服务。通过 v2 和 v3 API 支持 npm 包 etcd-registry 的格式。&lt;p&gt;MIT 许可证</translation>
    </message>
    <message>
        <source>This translation was made by a language model, and may have errors.</source>
        <translation>本中文翻译由语言模型生成，可能存在错误。</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Actions</name>
    <message>
        <source>register</source>
        <translation>注册 register</translation>
    </message>
    <message>
        <source>deregister</source>
        <translation>注销 deregister</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>删除</translation>
    </message>
    <message>
        <source>remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>probe</source>
        <translation>探测 probe</translation>
    </message>
    <message>
        <source>ping</source>
        <translation>ping</translation>
    </message>
    <message>
        <source>disconnect</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>overview</source>
        <translation>概览</translation>
    </message>
    <message>
        <source>doctor</source>
        <translation>诊断 doctor</translation>
    </message>
    <message>
        <source>members</source>
        <translation>成员</translation>
    </message>
    <message>
        <source>notifications</source>
        <translation>通知</translation>
    </message>
    <message>
        <source>alerts</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Alt with a letter or digit is reserved for menus and buttons.</source>
        <translation>Alt 加字母或数字已保留给菜单和按钮。</translation>
    </message>
    <message>
        <source>%1 is reserved for tables and text fields.</source>
        <translation>%1 已保留给表格和文本框。</translation>
    </message>
    <message>
        <source>layout</source>
        <translation>布局</translation>
    </message>
    <message>
        <source>format</source>
        <translation>格式</translation>
    </message>
    <message>
        <source>Select rows in the table first.</source>
        <translation>请先在表格中选择行。</translation>
    </message>
    <message>
        <source>Select an instance with a JSON document first.</source>
        <translation>请先选择带有 JSON 文档的实例。</translation>
    </message>
    <message>
        <source>Select an instance with an HTTP address first.</source>
        <translation>请先选择带有 HTTP 地址的实例。</translation>
    </message>
    <message>
        <source>Select one of your own registrations first.</source>
        <translation>请先选择您自己的注册。</translation>
    </message>
    <message>
        <source>You have no registrations.</source>
        <translation>您没有任何注册。</translation>
    </message>
    <message>
        <source>Select one service first.</source>
        <translation>请先选择一个服务。</translation>
    </message>
    <message>
        <source>Select one of several registries in the tree first.</source>
        <translation>请先在树中选择多个注册中心之一。</translation>
    </message>
    <message>
        <source>There is nothing to undo.</source>
        <translation>没有可撤销的操作。</translation>
    </message>
    <message>
        <source>Select a key in the Keys view first.</source>
        <translation>请先在“键”视图中选择一个键。</translation>
    </message>
    <message>
        <source>Select a lease in the Leases view first.</source>
        <translation>请先在“租约”视图中选择一个租约。</translation>
    </message>
    <message>
        <source>Nothing is running.</source>
        <translation>没有正在运行的内容。</translation>
    </message>
    <message>
        <source>This needs a demo session.</source>
        <translation>此操作需要演示会话。</translation>
    </message>
    <message>
        <source>This needs a connection that is not saved yet.</source>
        <translation>此操作需要尚未保存的连接。</translation>
    </message>
    <message>
        <source>Connect to a cluster first.</source>
        <translation>请先连接到集群。</translation>
    </message>
    <message>
        <source>dismiss</source>
        <translation>忽略</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>minimum</source>
        <translation>最少实例数</translation>
    </message>
    <message>
        <source>Select an instance, service or host first.</source>
        <translation>请先选择一个实例、服务或主机。</translation>
    </message>
    <message>
        <source>must run</source>
        <translation>必须运行</translation>
    </message>
    <message>
        <source>comes and goes</source>
        <translation>时有时无</translation>
    </message>
    <message>
        <source>wall</source>
        <translation>大屏</translation>
    </message>
    <message>
        <source>full screen</source>
        <translation>全屏</translation>
    </message>
    <message>
        <source>dashboard</source>
        <translation>仪表板</translation>
    </message>
    <message>
        <source>maintenance</source>
        <translation>维护</translation>
    </message>
    <message>
        <source>backup</source>
        <translation>备份</translation>
    </message>
    <message>
        <source>diff</source>
        <translation>差异</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::AddressChange</name>
    <message>
        <source>the value</source>
        <translation>该值</translation>
    </message>
    <message>
        <source>url must be a URL, such as http://10.0.0.1:8080.</source>
        <translation>url 必须是 URL，例如 http://10.0.0.1:8080。</translation>
    </message>
    <message>
        <source>%1 has an invalid protocol. Write one such as https.</source>
        <translation>%1 的协议无效。请填写协议，例如 https。</translation>
    </message>
    <message>
        <source>%1 has an invalid host. Write a host name, an IPv4 address, or an IPv6 address in brackets.</source>
        <translation>%1 的主机无效。请填写主机名、IPv4 地址或带方括号的 IPv6 地址。</translation>
    </message>
    <message>
        <source>%1 has no port, but the instance has one. Add the port.</source>
        <translation>%1 没有端口，但该实例有端口。请加上端口。</translation>
    </message>
    <message>
        <source>%1 and %2 would disagree about the address. Make them agree, or change only one of them.</source>
        <translation>%1 和 %2 中的地址将不一致。请使两者一致，或只修改其中一个。</translation>
    </message>
    <message>
        <source>The key is derived from the address, and another client keeps this instance alive. Change the address in that client&apos;s configuration, and restart it.</source>
        <translation>键由地址生成，而此实例由另一个客户端保活。请在该客户端的配置中修改地址，然后重启它。</translation>
    </message>
    <message>
        <source>The address would disagree with %1, and another client keeps this instance alive. Change the address in that client&apos;s configuration, and restart it.</source>
        <translation>地址将与 %1 不一致，而此实例由另一个客户端保活。请在该客户端的配置中修改地址，然后重启它。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>The key can&apos;t follow this address. Register a new instance instead.</source>
        <translation>键无法随此地址更改。请改为注册新实例。</translation>
    </message>
    <message>
        <source>url would disagree with hostname, host or port. Change url, and the other fields follow it.</source>
        <translation>url 将与 hostname、host 或 port 不一致。请修改 url，其他字段会随之更改。</translation>
    </message>
    <message>
        <source>The address would disagree with the key or with another field. Edit the instance in the list of services, where they follow the address.</source>
        <translation>地址将与键或其他字段不一致。请在服务列表中编辑该实例，在那里它们会随地址更改。</translation>
    </message>
    <message>
        <source>Invalid port: %1 needs one from 1 to 65535.</source>
        <translation>端口无效：%1 需要 1 到 65535 之间的端口。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::AnswerCache</name>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>A damaged shared answer is ignored: %1. Give the answer again, or delete the key.</source>
        <translation>已忽略损坏的共享答复：%1。请重新答复，或删除该键。</translation>
    </message>
    <message>
        <source>A shared answer of a newer release is ignored: %1. Upgrade this program.</source>
        <translation>已忽略较新版本写入的共享答复：%1。请升级本程序。</translation>
    </message>
    <message>
        <source>Shared answers beyond 16 MiB or 100 patterns are ignored: %1. Delete those that are no longer needed.</source>
        <translation>已忽略超出 16 MiB 或 100 个模式的共享答复：%1。请删除不再需要的答复。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::AnswerDialog</name>
    <message>
        <source>Writing to etcd...</source>
        <translation>正在写入 etcd...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::AnswerWriter</name>
    <message>
        <source>The name %1 contains a secret, so it is not shared.</source>
        <translation>名称 %1 含有敏感信息，因此不会共享。</translation>
    </message>
    <message>
        <source>A newer release wrote the shared answer for %1. Upgrade this program.</source>
        <translation>%1 的共享答复由较新版本写入。请升级本程序。</translation>
    </message>
    <message>
        <source>The answer for %1 exceeds a limit: 64 KiB, 1,024 characters in its key, or four * in a pattern.</source>
        <translation>%1 的答复超出了限制：64 KiB、键长 1,024 个字符，或模式中四个 *。</translation>
    </message>
    <message>
        <source>Its key contains a secret.</source>
        <translation>它的键含有敏感信息。</translation>
    </message>
    <message>
        <source>%1 To allow it, run: %2</source>
        <translation>%1要授予权限，请运行：%2</translation>
    </message>
    <message>
        <source>%1 Sharing needs etcd&apos;s v3 API.</source>
        <translation>%1共享需要 etcd 的 v3 API。</translation>
    </message>
    <message>
        <source>%1 It may have been written nevertheless.</source>
        <translation>%1不过它可能已经写入。</translation>
    </message>
    <message>
        <source>Somebody else keeps changing %1. Try again.</source>
        <translation>其他人在不断更改 %1。请重试。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Answers</name>
    <message>
        <source>%L1 services</source>
        <translation>%L1 个服务</translation>
    </message>
    <message>
        <source>Select a service first.</source>
        <translation>请先选择服务。</translation>
    </message>
    <message>
        <source>No loss or restart is recorded.</source>
        <translation>没有丢失或重启的记录。</translation>
    </message>
    <message>
        <source>The connection&apos;s file of expected services sets this.</source>
        <translation>此项由连接的预期服务文件设定。</translation>
    </message>
    <message>
        <source>Accepted as normal: %1. Edit &gt; Undo takes this back.</source>
        <translation>已视为正常：%1。可通过“编辑 &gt; 撤销”恢复。</translation>
    </message>
    <message>
        <source>%1: the lost instances will no longer count, here or in scripts and metrics. Nothing is repaired.</source>
        <translation>%1：丢失的实例将不再计入，脚本和指标中也是如此。这不会修复任何问题。</translation>
    </message>
    <message>
        <source>%1: the minimum stays. Use &quot;Must run&quot; to change it.</source>
        <translation>%1：最少实例数保持不变。可通过“必须运行”修改。</translation>
    </message>
    <message>
        <source>Accept the state of %1 on %2 as normal?</source>
        <translation>要将 %2 上 %1 的状态视为正常吗？</translation>
    </message>
    <message>
        <source>&amp;Accept as normal</source>
        <translation>视为正常(&amp;A)</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 without a TTL will count as healthy, even after a crash. Further keys without a TTL are still reported.</source>
        <translation>%1没有 TTL，即使进程崩溃也将被视为健康。其他没有 TTL 的键仍会被报告。</translation>
    </message>
    <message>
        <source>Monitoring of %1: %2. Edit &gt; Undo takes this back.</source>
        <translation>%1 的监控方式：%2。可通过“编辑 &gt; 撤销”恢复。</translation>
    </message>
    <message>
        <source>Default</source>
        <translation>默认</translation>
    </message>
    <message>
        <source>Accepted as normal: %1.</source>
        <translation>已视为正常：%1。</translation>
    </message>
    <message>
        <source>No shared answer applies.</source>
        <translation>没有适用的共享答复。</translation>
    </message>
    <message>
        <source>The answer was not shared. %1</source>
        <translation>答复未能共享。%1</translation>
    </message>
    <message>
        <source>%1 will stay marked as unreachable, but no longer raise an alarm until you check again. Nothing is repaired.</source>
        <translation>%1 仍会标记为不可达，但在你再次检查之前不再触发告警。这不会修复任何故障。</translation>
    </message>
    <message>
        <source>Accepted as normal for everyone: %1. Edit &gt; Undo takes this back.</source>
        <translation>已为所有人视为正常：%1。可通过“编辑 &gt; 撤销”恢复。</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>%1 stays optional. To remove its pattern, run: etcd-registry %2</source>
        <translation>%1 仍为可选。要移除其模式，请运行：etcd-registry %2</translation>
    </message>
    <message>
        <source>Take back the shared answers for %1 on %2?</source>
        <translation>撤回 %2 上 %1 的共享答复？</translation>
    </message>
    <message>
        <source>&amp;Take back</source>
        <translation>撤回(&amp;T)</translation>
    </message>
    <message>
        <source>Only a pattern applies.</source>
        <translation>只有一个模式适用。</translation>
    </message>
    <message>
        <source>For everyone on this cluster.</source>
        <translation>对此集群上的所有人生效。</translation>
    </message>
    <message>
        <source>Took back the shared answers for %1.</source>
        <translation>已撤回 %1 的共享答复。</translation>
    </message>
    <message>
        <source>Monitoring of %1 for everyone: %2. Edit &gt; Undo takes this back.</source>
        <translation>%1 对所有人的监控方式：%2。可通过“编辑 &gt; 撤销”恢复。</translation>
    </message>
    <message>
        <source>This was already accepted for everyone.</source>
        <translation>已经为所有人接受过了。</translation>
    </message>
    <message>
        <source>The loss of %1 no longer counts, here or in scripts and metrics. If it loses another instance later, that is reported.</source>
        <translation>丢失的 %1将不再计入，在此处以及脚本和指标中均如此。如果之后再丢失实例，仍会报告。</translation>
    </message>
    <message>
        <source>Accept that %1 is gone?</source>
        <translation>接受 %1 已消失？</translation>
    </message>
    <message>
        <source>Accept that %1 is smaller?</source>
        <translation>接受 %1 的实例已减少？</translation>
    </message>
    <message>
        <source>Cluster: %1</source>
        <translation>集群：%1</translation>
    </message>
    <message>
        <source>The loss of %1 no longer counts, here or in scripts and metrics. If the service returns and goes again, that is reported.</source>
        <translation>丢失的 %1将不再计入，在此处以及脚本和指标中均如此。如果该服务回来后再次消失，仍会报告。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Backfill</name>
    <message>
        <source>The history can&apos;t be written.</source>
        <translation>无法写入历史记录。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Banner</name>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
    <message>
        <source>%L1 more</source>
        <translation>另有 %L1 个</translation>
    </message>
    <message>
        <source>Retry no&amp;w</source>
        <translation>立即重试(&amp;W)</translation>
    </message>
    <message>
        <source>Sign in...</source>
        <translation>登录...</translation>
    </message>
    <message>
        <source>In all: %1</source>
        <translation>总计：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Browser</name>
    <message>
        <source>Journal and my registrations</source>
        <translation>事件日志和我的注册</translation>
    </message>
    <message>
        <source>Jo&amp;urnal</source>
        <translation>事件日志(&amp;U)</translation>
    </message>
    <message>
        <source>My registrati&amp;ons</source>
        <translation>我的注册(&amp;O)</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Show or fold the journal</source>
        <translation>展开或折叠事件日志</translation>
    </message>
    <message>
        <source>My registrati&amp;ons (%1)</source>
        <translation>我的注册（%1）(&amp;O)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Captions</name>
    <message>
        <source>Started: %1</source>
        <translation>已开始：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cause</name>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>%1 times in %2</source>
        <translation>%2内 %1 次</translation>
    </message>
    <message>
        <source>%1 times</source>
        <translation>%1 次</translation>
    </message>
    <message>
        <source>%1, all %2</source>
        <translation>%1，均为 %2</translation>
    </message>
    <message>
        <source>%1 of the %2 instances in etcd</source>
        <translation>etcd 的 %2 个实例中有 %1 个</translation>
    </message>
    <message>
        <source>%1 are late</source>
        <translation>%1心跳延迟</translation>
    </message>
    <message>
        <source>%1 are late or gone</source>
        <translation>%1心跳延迟或已消失</translation>
    </message>
    <message>
        <source>%1 expired</source>
        <translation>%1已过期</translation>
    </message>
    <message>
        <source>%1 left or expired</source>
        <translation>%1已注销或过期</translation>
    </message>
    <message>
        <source>%1 within %2</source>
        <translation>%1（%2内）</translation>
    </message>
    <message>
        <source>%1 is restarting: %2.</source>
        <translation>%1 正在反复重启：%2。</translation>
    </message>
    <message>
        <source>%1, at %2</source>
        <translation>%1，时间为 %2</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1 are down</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1 services are degraded</source>
        <translation>%1 个服务降级</translation>
    </message>
    <message>
        <source>%1 is degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>%1 are degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>%1. %2.</source>
        <translation>%1。%2。</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>After etcd was unavailable, %1 instances</source>
        <translation>etcd 不可用之后，%1 个实例</translation>
    </message>
    <message>
        <source>%1 are gone</source>
        <translation>%1已消失</translation>
    </message>
    <message>
        <source>%1. %2. Restart the processes that did not register again.</source>
        <translation>%1。%2。请重启没有重新注册的进程。</translation>
    </message>
    <message>
        <source>%1. Services gone: %2; smaller: %3.</source>
        <translation>%1。消失的服务：%2 个；实例减少的服务：%3 个。</translation>
    </message>
    <message>
        <source>%1 dropped out %2 times</source>
        <translation>%1 掉线 %2 次</translation>
    </message>
    <message>
        <source>After etcd elected a new leader, 1 instance</source>
        <translation>etcd 选出新 Leader 之后，1 个实例</translation>
    </message>
    <message>
        <source>After etcd elected a new leader, %1 instances</source>
        <translation>etcd 选出新 Leader 之后，%1 个实例</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>%1已注销</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1已失败</translation>
    </message>
    <message>
        <source>%1 failed or expired</source>
        <translation>%1已失败或过期</translation>
    </message>
    <message>
        <source>%1 failed, left or expired</source>
        <translation>%1已失败、注销或过期</translation>
    </message>
    <message>
        <source>%1 of %2 instances</source>
        <translation>%2 个实例中的 %1 个</translation>
    </message>
    <message>
        <source>All %1 instances</source>
        <translation>全部 %1 个实例</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%2 上的%1</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%2 中的%1</translation>
    </message>
    <message>
        <source>%1 with %2</source>
        <translation>%2 的%1</translation>
    </message>
    <message>
        <source>%1 and %2 more on their hosts</source>
        <translation>%1及其主机上的另外 %2 个实例</translation>
    </message>
    <message>
        <source>%1 is restarting: %2. It is down now.</source>
        <translation>%1 正在反复重启：%2。目前已宕机。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Chip</name>
    <message>
        <source>Show only services that are down, with their last instances</source>
        <translation>只显示不可用的服务及其最后的实例</translation>
    </message>
    <message>
        <source>Show only instances in this state: %1. %2</source>
        <translation>只显示处于此状态的实例：%1。%2</translation>
    </message>
    <message>
        <source>Show only services that are degraded</source>
        <translation>只显示已降级的服务</translation>
    </message>
    <message>
        <source>%1 degraded</source>
        <translation>%1 个降级</translation>
    </message>
    <message>
        <source>%1 down</source>
        <translation>%1 个不可用</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::CheckedRegistration</name>
    <message>
        <source>%1 passed its check (%2).</source>
        <translation>%1 通过了检查（%2）。</translation>
    </message>
    <message>
        <source>Deregistering %1: its check failed (%2).</source>
        <translation>正在注销 %1：检查失败（%2）。</translation>
    </message>
    <message>
        <source>%1 is not registered yet: nothing accepts connections at %2.</source>
        <translation>%1 尚未注册：%2 上没有程序接受连接。</translation>
    </message>
    <message>
        <source>%1 is not registered yet: its check has not passed (%2).</source>
        <translation>%1 尚未注册：尚未通过检查（%2）。</translation>
    </message>
    <message>
        <source>still running</source>
        <translation>仍在进行</translation>
    </message>
    <message>
        <source>If the server listens only on loopback, make it listen on 0.0.0.0, or register it with --hostname 127.0.0.1.</source>
        <translation>如果服务器只监听回环地址，请让它监听 0.0.0.0，或使用 --hostname 127.0.0.1 注册。</translation>
    </message>
    <message>
        <source>%1 is registered.</source>
        <translation>%1 已注册。</translation>
    </message>
    <message>
        <source>%1 could not be registered; retrying. %2</source>
        <translation>无法注册 %1，正在重试。%2</translation>
    </message>
    <message>
        <source>Make the server listen on PORT in its environment, or pass --port.</source>
        <translation>请让服务器监听其环境变量 PORT 指定的端口，或传入 --port。</translation>
    </message>
    <message>
        <source>%1 failed its check (%2). It stays drained.</source>
        <translation>%1 未通过检查（%2），仍保持“已摘流”状态。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ChildProcess</name>
    <message>
        <source>%1 was not found. Install it or give its full path.</source>
        <translation>找不到 %1。请安装它或给出完整路径。</translation>
    </message>
    <message>
        <source>%1 can&apos;t be run. %2.</source>
        <translation>无法运行 %1。%2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::Command</name>
    <message>
        <source>The cluster ID has changed: the cluster was rebuilt. Any registrations of this process will be written again.</source>
        <translation>集群 ID 已改变：集群已被重建。本进程的注册将重新写入。</translation>
    </message>
    <message>
        <source>This data may be out of date, and no key expires until a leader is elected.</source>
        <translation>数据可能已过时，且在选出 Leader 之前不会有键过期。</translation>
    </message>
    <message>
        <source>No instance in this namespace has the URL %1.</source>
        <translation>此命名空间中没有 URL 为 %1 的实例。</translation>
    </message>
    <message>
        <source>No instance of %1 in this namespace has the URL %2.</source>
        <translation>此命名空间中，%1 没有 URL 为 %2 的实例。</translation>
    </message>
    <message>
        <source>Nothing found under %1 on %2. Check the name and namespace.</source>
        <translation>在 %2 的 %1 下未找到任何内容。请检查名称和命名空间。</translation>
    </message>
    <message>
        <source>Some instances are only in the %1 store. Use api=%1 to see them.</source>
        <translation>部分实例只存在于 %1 存储中。使用 api=%1 可查看它们。</translation>
    </message>
    <message>
        <source>1 value is invalid: run doctor for details.</source>
        <translation>有 1 个值无效：运行 doctor 查看详情。</translation>
    </message>
    <message>
        <source>%n values are invalid: run doctor for details.</source>
        <translation>有 %n 个值无效：运行 doctor 查看详情。</translation>
    </message>
    <message>
        <source>%1 contains no instances.</source>
        <translation>%1 不包含任何实例。</translation>
    </message>
    <message>
        <source>Using api=v2: only the v2 store has this registry.</source>
        <translation>使用 api=v2：只有 v2 存储中有此注册中心。</translation>
    </message>
    <message>
        <source>Nothing found in the keys that you may read. Name a namespace that your roles allow, or ask for read access to the whole registry.</source>
        <translation>在你有权读取的键中未找到任何内容。请指定你的角色允许的命名空间，或申请整个注册中心的读权限。</translation>
    </message>
    <message>
        <source>No other service in this cluster uses the native format. Clients of %1 will not see this instance: use %2 to register it for them.</source>
        <translation>此集群中没有其他服务使用原生格式。%1 的客户端看不到此实例：请使用 %2 为其注册。</translation>
    </message>
    <message>
        <source>Other registries could not be detected.</source>
        <translation>无法检测其他注册中心。</translation>
    </message>
    <message>
        <source>%1 requires a password for %2.</source>
        <translation>%1 需要用户 %2 的密码。</translation>
    </message>
    <message>
        <source>%1 is already registered in %2 (%3). That registry&apos;s clients will not see this native instance, and lookup returns only the native instances.</source>
        <translation>%1 已注册在 %2（%3）中。该注册中心的客户端看不到这个原生实例，而 lookup 只返回原生实例。</translation>
    </message>
    <message>
        <source>%1 (with api=v2 in the connection string)</source>
        <translation>%1（并在连接字符串中加上 api=v2）</translation>
    </message>
    <message>
        <source>Skipped %1.</source>
        <translation>已跳过 %1。</translation>
    </message>
    <message>
        <source>To select a registry, use %1.</source>
        <translation>要选择注册中心，请使用 %1。</translation>
    </message>
    <message>
        <source> or </source>
        <translation> 或 </translation>
    </message>
    <message>
        <source>Several registries are inferred. To select one, use %1.</source>
        <translation>推断出了多个注册中心。要选择其中一个，请使用 %1。</translation>
    </message>
    <message>
        <source>The inferred registry could not be detected. Check the connection, or name its key prefix with --root.</source>
        <translation>未能检测到推断的注册中心。请检查连接，或用 --root 指定其键前缀。</translation>
    </message>
    <message>
        <source>Using %1.</source>
        <translation>使用 %1。</translation>
    </message>
    <message>
        <source>Nothing found for %1 on %2. Check the name, or run status to see whether it has gone.</source>
        <translation>在 %2 上未找到 %1。请检查名称，或运行 status 查看它是否已消失。</translation>
    </message>
    <message>
        <source>Add --layout all to include other frameworks.</source>
        <translation>添加 --layout all 可包含其他框架。</translation>
    </message>
    <message>
        <source>Nothing was registered. %1 Move the record to a key below its name, or pass --take-over.</source>
        <translation>未注册任何实例。%1 请将该记录移到其名称之下的键，或传入 --take-over。</translation>
    </message>
    <message>
        <source>A key that was drained on another machine is not noticed if etcd&apos;s past no longer has it.</source>
        <translation>如果 etcd 的历史版本中已没有在另一台机器上摘流的键，则无法发现它。</translation>
    </message>
    <message>
        <source>These keys are deleted while their leases are alive. If a drain on another machine did that, undrain them there. Otherwise restart their processes, or stop them and wait until the leases end.</source>
        <translation>这些键已删除，但其租约仍然有效。如果是另一台机器上的摘流所致，请在那台机器上恢复流量；否则请重启其进程，或停止进程并等待租约结束。</translation>
    </message>
    <message>
        <source>The past has not been read yet, so keys that a drain has deleted may be missing.</source>
        <translation>尚未读取过去的记录，因此可能遗漏被摘流删除的键。</translation>
    </message>
    <message>
        <source>Waiting for the leases of deleted keys to end, or to show that their owners still run...</source>
        <translation>正在等待已删除键的租约结束，或确认其注册方仍在运行...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::CopyAsCommand</name>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Skipped 1 instance that this format can&apos;t express: it is broken, needs the other etcd API, or has a key or name that can&apos;t be passed as an argument.</source>
        <translation>已跳过 1 个此格式无法表示的实例：它已损坏、需要另一种 etcd API，或其键或名称无法作为参数传递。</translation>
    </message>
    <message>
        <source>Skipped %n instances that this format can&apos;t express: they are broken, need the other etcd API, or have keys or names that can&apos;t be passed as arguments.</source>
        <translation>已跳过 %n 个此格式无法表示的实例：它们已损坏、需要另一种 etcd API，或其键或名称无法作为参数传递。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::DetectCommand</name>
    <message>
        <source>Only keys that this user may read were searched.</source>
        <translation>仅搜索了此用户有权读取的键。</translation>
    </message>
    <message>
        <source>Not all keys were searched: the keyspace is too large.</source>
        <translation>未搜索全部键：键空间过大。</translation>
    </message>
    <message>
        <source>%1: 1 key, not a service registry</source>
        <translation>%1：1 个键，不是服务注册中心</translation>
    </message>
    <message>
        <source>%1: %2 keys, not a service registry</source>
        <translation>%1：%2 个键，不是服务注册中心</translation>
    </message>
    <message>
        <source>No registry was found on %1.</source>
        <translation>在 %1 上未找到注册中心。</translation>
    </message>
    <message>
        <source>PREFIX and --writable need --print or --save.</source>
        <translation>PREFIX 和 --writable 需要与 --print 或 --save 一起使用。</translation>
    </message>
    <message>
        <source>%1 registries are inferred. Give the PREFIX of the keys to describe.</source>
        <translation>推断出 %1 个注册中心。请用 PREFIX 指定要描述的键。</translation>
    </message>
    <message>
        <source>%1 exists. Add --yes to replace it.</source>
        <translation>%1 已存在。添加 --yes 可替换它。</translation>
    </message>
    <message>
        <source>Saved %1. It reads %2 as %3 at %4. Select it with --layout %5.</source>
        <translation>已保存 %1。它将 %2 读作服务 %3，地址为 %4。使用 --layout %5 选择它。</translation>
    </message>
    <message>
        <source>An inferred registry is read-only until you save its layout with detect --save NAME --writable.</source>
        <translation>推断的注册中心是只读的，用 detect --save NAME --writable 保存其布局后才能写入。</translation>
    </message>
    <message>
        <source>The layout %1 already reads %2. Give a longer PREFIX for other keys, or add --yes to save a second layout.</source>
        <translation>布局 %1 已能读取 %2。如需其他键，请给出更长的 PREFIX；或加上 --yes 以保存第二个布局。</translation>
    </message>
    <message>
        <source>To correct a layout, give the PREFIX of its keys, and --print or --save.</source>
        <translation>要修正布局，请给出其键的 PREFIX，并使用 --print 或 --save。</translation>
    </message>
    <message>
        <source>The sample key %1 has no segment or field %2. Choose from: %3.</source>
        <translation>示例键 %1 没有段或字段 %2。可选：%3。</translation>
    </message>
    <message>
        <source>To correct the guess, use --service-from, --host-from and --port-from.</source>
        <translation>要纠正推断结果，请使用 --service-from、--host-from 和 --port-from。</translation>
    </message>
    <message>
        <source>The layout does not read all keys with this prefix, for example %1.</source>
        <translation>此布局不会读取带有该前缀的所有键，例如 %1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::DiffCommand</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::DoctorCommand</name>
    <message>
        <source>Not examined: %1.</source>
        <translation>未检查：%1。</translation>
    </message>
    <message>
        <source>Use --layout all.</source>
        <translation>请使用 --layout all。</translation>
    </message>
    <message>
        <source>The search for other registries failed. %1</source>
        <translation>查找其他注册中心失败。%1</translation>
    </message>
    <message>
        <source>No heartbeat is late.</source>
        <translation>没有延迟的心跳。</translation>
    </message>
    <message>
        <source>No problems found. Use -v to list the checks.</source>
        <translation>未发现问题。使用 -v 可列出各项检查。</translation>
    </message>
    <message>
        <source>No problems found, but some checks could not run. Use -v to list them.</source>
        <translation>未发现问题，但部分检查无法执行。使用 -v 可列出这些检查。</translation>
    </message>
    <message>
        <source>No service is down, restarting or missing instances.</source>
        <translation>没有服务不可用、反复重启或缺少实例。</translation>
    </message>
    <message>
        <source>Save its layout with detect --save NAME.</source>
        <translation>请用 detect --save NAME 保存其布局。</translation>
    </message>
    <message>
        <source>This is not confirmed as a failure.</source>
        <translation>尚未确认这是故障。</translation>
    </message>
    <message>
        <source>The keys without a TTL were accepted as permanent.</source>
        <translation>没有 TTL 的键已被接受为永久键。</translation>
    </message>
    <message>
        <source>No problems found, but not every registry was examined.</source>
        <translation>未发现问题，但并非所有注册中心都已检查。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::EditCommand</name>
    <message>
        <source>Select one of these instances with --url, or change all with --field.</source>
        <translation>请用 --url 选择其中一个实例，或用 --field 修改全部实例。</translation>
    </message>
    <message>
        <source>Set EDITOR to your editor, or use --field PATH=VALUE.</source>
        <translation>请将 EDITOR 设为你的编辑器，或使用 --field PATH=VALUE。</translation>
    </message>
    <message>
        <source>The editor failed or was aborted. Nothing was changed.</source>
        <translation>编辑器出错或被中止。未做任何更改。</translation>
    </message>
    <message>
        <source>The file must contain pairs of hexadecimal digits.</source>
        <translation>文件内容必须是成对的十六进制数字。</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>Your text is kept in %1.</source>
        <translation>你的文本已保留在 %1 中。</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>未做任何更改。</translation>
    </message>
    <message>
        <source>Warning: %1</source>
        <translation>警告：%1</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was changed.</source>
        <translation>已取消。未做任何更改。</translation>
    </message>
    <message>
        <source>%1 on %2?</source>
        <translation>要在 %2 上%1吗？</translation>
    </message>
    <message>
        <source>%1 in production, on %2?</source>
        <translation>要在生产环境 %2 上%1吗？</translation>
    </message>
    <message>
        <source>%1 in production, on %2? Type &quot;%3&quot; to confirm:</source>
        <translation>要在生产环境 %2 上%1吗？请输入“%3”以确认：</translation>
    </message>
    <message>
        <source>Waiting up to %1 s for a heartbeat that shows that the owner is still running...</source>
        <translation>正在等待心跳以确认注册方仍在运行，最多等待 %1 秒...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ExpectCommand</name>
    <message>
        <source>No service named %1 has a loss or an outage to dismiss. Run status to see the services.</source>
        <translation>名为 %1 的服务没有可忽略的实例丢失或故障。请运行 status 查看服务。</translation>
    </message>
    <message>
        <source>Dismissed the losses of %1.</source>
        <translation>已忽略 %1 的实例丢失。</translation>
    </message>
    <message>
        <source>%1 may be absent.</source>
        <translation>%1 可以不存在。</translation>
    </message>
    <message>
        <source>%1 is expected to have at least %2.</source>
        <translation>%1 应至少有 %2。</translation>
    </message>
    <message>
        <source>%1 has no minimum and is not optional.</source>
        <translation>%1 没有最少实例数，也不是可选服务。</translation>
    </message>
    <message>
        <source>%1 lists this service, and takes precedence.</source>
        <translation>%1 列出了此服务，以该文件为准。</translation>
    </message>
    <message>
        <source>Check the entry of %1, which is not healthy now.</source>
        <translation>%1 当前不健康，请检查它的条目。</translation>
    </message>
    <message>
        <source>No service named %1 has been dismissed.</source>
        <translation>没有名为 %1 的服务被忽略过。</translation>
    </message>
    <message>
        <source>The losses of %1 count again.</source>
        <translation>%1 的实例丢失重新计入。</translation>
    </message>
    <message>
        <source>There is no question or note to dismiss.</source>
        <translation>没有可忽略的待确认项或备注。</translation>
    </message>
    <message>
        <source>%1 could mean %2. Use one of these names.</source>
        <translation>%1 可能指 %2。请使用其中一个名称。</translation>
    </message>
    <message>
        <source>A pattern can&apos;t have a path or a minimum. Select a namespace with the connection, and a framework with --layout.</source>
        <translation>通配模式不能带路径或最小实例数。请用连接选择命名空间，用 --layout 选择框架。</translation>
    </message>
    <message>
        <source>Services named %1 may be absent from %2.</source>
        <translation>名为 %1 的服务可以不在 %2 中。</translation>
    </message>
    <message>
        <source>Services named %1 are no longer optional in %2.</source>
        <translation>名为 %1 的服务在 %2 中不再是可选的。</translation>
    </message>
    <message>
        <source>Nothing matches %1. Run status to see the services.</source>
        <translation>没有与 %1 匹配的服务。运行 status 可查看服务。</translation>
    </message>
    <message>
        <source>To accept its keys without a TTL, add --permanent.</source>
        <translation>要接受其没有 TTL 的键，请添加 --permanent。</translation>
    </message>
    <message>
        <source>No service named %1 has a key without a TTL left to accept. Run doctor to see such keys.</source>
        <translation>名为 %1 的服务没有待接受的无 TTL 键。运行 doctor 可查看此类键。</translation>
    </message>
    <message>
        <source>Accepted %1 of %2 as permanent.</source>
        <translation>已将 %2 的 %1接受为永久实例。</translation>
    </message>
    <message>
        <source>The losses of %1 and its keys without a TTL count again.</source>
        <translation>%1 的丢失记录及其没有 TTL 的键将重新计入。</translation>
    </message>
    <message>
        <source>No service named %1 has been seen.</source>
        <translation>尚未见过名为 %1 的服务。</translation>
    </message>
    <message>
        <source>For a new service, write its full name, such as %1.</source>
        <translation>如果是新服务，请写出完整名称，例如 %1。</translation>
    </message>
    <message>
        <source>%1 has no minimum, so the pattern %2 makes it optional.</source>
        <translation>%1 没有最少实例数，因此通配模式 %2 使其成为可选服务。</translation>
    </message>
    <message>
        <source>%1 stays optional because of the pattern %2.</source>
        <translation>由于通配模式 %2，%1 仍是可选服务。</translation>
    </message>
    <message>
        <source>This covers %1. If such a service dies, nothing raises an alarm. To exempt one, use expect NAME --min N.</source>
        <translation>该模式涵盖 %1。这类服务终止时不会触发告警。要排除某个服务，请使用 expect NAME --min N。</translation>
    </message>
    <message>
        <source>Nothing was changed, because %1 is not a stored pattern.</source>
        <translation>未作更改，因为 %1 不是已保存的模式。</translation>
    </message>
    <message>
        <source>Dismissed the losses of %1, and removed its minimum of %2. dismiss --undo restores it.</source>
        <translation>已忽略 %1 的丢失，并移除了其最少实例数（%2）。dismiss --undo 可将其恢复。</translation>
    </message>
    <message>
        <source>Nothing was shared. %1</source>
        <translation>未共享任何内容。%1</translation>
    </message>
    <message>
        <source>%1 has no loss to dismiss. %2</source>
        <translation>%1 没有可忽略的丢失。%2</translation>
    </message>
    <message>
        <source>Nothing was changed: the pattern %2 makes %1 optional. Give the service a minimum with --min N, or remove the pattern with: %3</source>
        <translation>未做任何更改：模式 %2 使 %1 成为可选。请用 --min N 为该服务设置最小值，或用以下命令移除该模式：%3</translation>
    </message>
    <message>
        <source>%1 has no local minimum or optional mark.</source>
        <translation>%1 没有本地最小值或可选标记。</translation>
    </message>
    <message>
        <source>This replaces your local minimum of %1.</source>
        <translation>这会取代你的本地最小值 %1。</translation>
    </message>
    <message>
        <source>This replaces: %1.</source>
        <translation>这会取代：%1。</translation>
    </message>
    <message>
        <source>The answer was not shared. %1</source>
        <translation>答复未能共享。%1</translation>
    </message>
    <message>
        <source>This still applies to everyone: %1. To take it back, run: etcd-registry %2 --share</source>
        <translation>以下答复仍对所有人生效：%1。要撤回，请运行：etcd-registry %2 --share</translation>
    </message>
    <message>
        <source>Its local minimum still applies here. To remove it, run: etcd-registry %1</source>
        <translation>它的本地最小值在本机仍然有效。要移除，请运行：etcd-registry %1</translation>
    </message>
    <message>
        <source>This holds for everyone on the cluster.</source>
        <translation>这对集群上的所有人生效。</translation>
    </message>
    <message>
        <source>This holds only on this machine. For everyone on the cluster, add --share.</source>
        <translation>这只在本机生效。要对集群上的所有人生效，请加上 --share。</translation>
    </message>
    <message>
        <source>%1 has no local dismissal.</source>
        <translation>%1 没有本地的忽略记录。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ExportAtCommand</name>
    <message>
        <source>The history does not record which v2 keys were permanent. They are exported as is usual in their layout.</source>
        <translation>历史记录不包含哪些 v2 键是永久键。这些键按其布局的惯例导出。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::FilteredWriteCommand</name>
    <message>
        <source>No matching instance is drained.</source>
        <translation>匹配的实例均未摘流。</translation>
    </message>
    <message>
        <source>No instance matches --where.</source>
        <translation>没有实例匹配 --where。</translation>
    </message>
    <message>
        <source>Nothing was written, because the service has changed meanwhile. Check the list and confirm again.</source>
        <translation>未写入，因为服务在此期间发生了变化。请检查列表后再次确认。</translation>
    </message>
    <message>
        <source>Its owner or another client ended the drain.</source>
        <translation>其所有者或其他客户端已结束摘流。</translation>
    </message>
    <message>
        <source>Fix the cause and run the command again, or stop the process.</source>
        <translation>请排除原因后重新运行命令，或停止该进程。</translation>
    </message>
    <message>
        <source>Not all instances are back in traffic. Fix the cause and run the command again.</source>
        <translation>并非所有实例都已恢复流量。请排除原因后重新运行命令。</translation>
    </message>
    <message>
        <source>Instances that could not be read may match too, and were not changed. Fix the cause, or select one registry with --layout.</source>
        <translation>无法读取的实例也可能匹配，它们未被更改。请排除原因，或用 --layout 选择一个注册中心。</translation>
    </message>
    <message>
        <source>The result could not be checked. %1</source>
        <translation>无法核对结果。%1</translation>
    </message>
    <message>
        <source>Another client has drained it again.</source>
        <translation>另一个客户端再次将其摘流。</translation>
    </message>
    <message>
        <source>Its owner has registered it again.</source>
        <translation>其所有者已重新注册它。</translation>
    </message>
    <message>
        <source>It was registered while this command ran.</source>
        <translation>它是在此命令运行期间注册的。</translation>
    </message>
    <message>
        <source>Not all instances are deregistered. Stop their processes, or fix the cause and run the command again.</source>
        <translation>并非所有实例都已注销。请停止其进程，或排除原因后重新运行此命令。</translation>
    </message>
    <message>
        <source>Running clients keep calling the last instances of %1. Start another instance elsewhere, or undrain them.</source>
        <translation>运行中的客户端仍会调用 %1 的最后几个实例。请在别处启动另一个实例，或为它们恢复流量。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::HealthCheck</name>
    <message>
        <source>exit status %1</source>
        <translation>退出状态 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::HistoryCommand</name>
    <message>
        <source>Nothing is saved, because keeping the history on disk is switched off. Set kept=true under [journal] in %1.</source>
        <translation>未保存任何内容，因为已关闭在磁盘上保留历史记录。请在 %1 的 [journal] 下设置 kept=true。</translation>
    </message>
    <message>
        <source>Only the last %1 events are printed. Select fewer with NAME or --since.</source>
        <translation>只输出最近 %1 个事件。可用 NAME 或 --since 缩小范围。</translation>
    </message>
    <message>
        <source>Gap %1. %2</source>
        <translation>缺口：%1。%2</translation>
    </message>
    <message>
        <source>The history has no events for this period.</source>
        <translation>历史记录中没有此时段的事件。</translation>
    </message>
    <message>
        <source>The history has no events of %1 for this period.</source>
        <translation>历史记录中没有 %1 在此时段的事件。</translation>
    </message>
    <message>
        <source>Summary, %1: %2</source>
        <translation>摘要，%1：%2</translation>
    </message>
    <message>
        <source>Replay all past events of %1?</source>
        <translation>重放 %1 的全部历史事件？</translation>
    </message>
    <message>
        <source>Add --full to read all events that etcd still has. %1</source>
        <translation>添加 --full 可读取 etcd 仍保留的全部事件。%1</translation>
    </message>
    <message>
        <source>This is the local history in %1. Later events may be missing.</source>
        <translation>以上是 %1 中的本地历史，可能缺少之后的事件。</translation>
    </message>
    <message>
        <source>Several clusters were recorded at this address. This is the latest one.</source>
        <translation>此地址记录过多个集群，这里显示的是最近的一个。</translation>
    </message>
    <message>
        <source>Cluster, %1: %2</source>
        <translation>集群，%1：%2</translation>
    </message>
    <message>
        <source>%1 earlier changes of documents are not printed. Select fewer with NAME or --since.</source>
        <translation>未输出 %1 项更早的文档变更。可用 NAME 或 --since 缩小范围。</translation>
    </message>
    <message>
        <source>Events from the shared history have only some fields of a document. The other fields are not shared.</source>
        <translation>来自共享历史的事件只包含文档的部分字段，其他字段未共享。</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>%1, only for %2</source>
        <translation>%1，仅限 %2</translation>
    </message>
    <message>
        <source>No incident or change has an instance at %1. For a whole host, give its address as NAME.</source>
        <translation>没有任何故障或变更涉及 %1 上的实例。要查看整台主机，请将其地址作为 NAME。</translation>
    </message>
    <message>
        <source>%1; etcd is unavailable, so later events may be missing</source>
        <translation>%1；etcd 不可用，因此可能缺少之后的事件</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ImportPlanCommand</name>
    <message>
        <source>Checking</source>
        <translation>正在检查</translation>
    </message>
    <message>
        <source>Documents that would not be written: %1.</source>
        <translation>不会写入的文档：%1。</translation>
    </message>
    <message>
        <source>Pass --take-over to replace permanent entries.</source>
        <translation>使用 --take-over 可替换永久条目。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::JoinCommand</name>
    <message>
        <source>Permanent keys written: %1. They remain after this command exits.</source>
        <translation>已写入永久键：%1 个。本命令退出后它们仍会保留。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::LeaveCommand</name>
    <message>
        <source>Deregister 1 instance on %1 by deleting its key?</source>
        <translation>要删除键以注销 %1 上的 1 个实例吗？</translation>
    </message>
    <message numerus="yes">
        <source>Deregister %n instances on %1 by deleting their keys?</source>
        <translation>
            <numerusform>要删除键以注销 %1 上的 %n 个实例吗？</numerusform>
        </translation>
    </message>
    <message>
        <source>Cancelled. Nothing was deleted.</source>
        <translation>已取消。未删除任何内容。</translation>
    </message>
    <message>
        <source>Deregistered %1 of %2 instances.</source>
        <translation>已注销 %2 个实例中的 %1 个。</translation>
    </message>
    <message>
        <source>%1  %2 was re-registered by its owner after %3 s.</source>
        <translation>%1  %2 在 %3 秒后被其注册方重新注册。</translation>
    </message>
    <message>
        <source>This would deregister instances of %1. Nothing was deleted.</source>
        <translation>此操作将注销 %1 的实例。未删除任何内容。</translation>
    </message>
    <message>
        <source>Colleagues will see an alarm for %1. To accept it for everyone, run: etcd-registry dismiss %2 --share</source>
        <translation>同事会看到 %1 的告警。要为所有人接受，请运行：etcd-registry dismiss %2 --share</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ListAtCommand</name>
    <message>
        <source>Run history to see the recorded events and their revisions, then use --at rev:N.</source>
        <translation>请运行 history 查看已记录的事件及其修订版本，然后使用 --at rev:N。</translation>
    </message>
    <message>
        <source>No matching instance was registered at %1.</source>
        <translation>在 %1 时没有匹配的已注册实例。</translation>
    </message>
    <message>
        <source>Add --layout all to include other frameworks.</source>
        <translation>添加 --layout all 可包含其他框架。</translation>
    </message>
    <message>
        <source>Registries that have no keys now may be missing. Select one with --layout.</source>
        <translation>当前没有任何键的注册中心可能被遗漏。请用 --layout 指定。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ListCommand</name>
    <message>
        <source>No instance matches --where.</source>
        <translation>没有实例匹配 --where。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::LookupCommand</name>
    <message>
        <source>No instance of %1 is in traffic. %2: %3.</source>
        <translation>%1 没有正在接收流量的实例。%2：%3。</translation>
    </message>
    <message>
        <source>No instance of %1 has a usable address: see list and doctor.</source>
        <translation>%1 没有地址可用的实例：请查看 list 和 doctor。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::MembersCommand</name>
    <message>
        <source>v2 API disabled</source>
        <translation>v2 API disabled</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>yes</translation>
    </message>
    <message>
        <source>learner</source>
        <translation>learner</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>The member list can&apos;t be read, so only the connection&apos;s addresses are shown.</source>
        <translation>无法读取成员列表，因此只显示连接中的地址。</translation>
    </message>
    <message>
        <source>split: %1 has another leader</source>
        <translation>已分裂：%1 有另一个 Leader</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::NameSearch</name>
    <message>
        <source>%1 is in a registry that was not selected. Use that name with %2.</source>
        <translation>%1 位于未选中的注册中心。请使用该名称，并加上 %2。</translation>
    </message>
    <message>
        <source>Other namespaces were searched only in part. To search them all, run: etcd-registry status %1</source>
        <translation>只搜索了部分其他命名空间。要全部搜索，请运行：etcd-registry status %1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::ProbeCommand</name>
    <message>
        <source>Skipped, because they are drained or have no TCP address: %1.</source>
        <translation>因已摘流或没有 TCP 地址而跳过：%1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::PrometheusFiles</name>
    <message>
        <source>--label %1 labels no target yet. Name a single value by its dotted path, such as metadata.team.</source>
        <translation>--label %1 尚未用于任何目标。请用点分路径指定单个值，例如 metadata.team。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::RegistrationReporter</name>
    <message>
        <source>%1 was already registered with a different document, which was overwritten: %2</source>
        <translation>%1 此前已用不同的文档注册，该文档已被覆盖：%2</translation>
    </message>
    <message>
        <source>%1 is alive again.</source>
        <translation>%1 已恢复存活。</translation>
    </message>
    <message>
        <source>%1 missed a heartbeat. %2</source>
        <translation>%1 错过了一次心跳。%2</translation>
    </message>
    <message>
        <source>%1 is presumed expired until a heartbeat succeeds. %2</source>
        <translation>在心跳成功之前，%1 被视为已过期。%2</translation>
    </message>
    <message>
        <source>%1 is being re-registered. %2</source>
        <translation>正在重新注册 %1。%2</translation>
    </message>
    <message>
        <source>%1 will not be re-registered. %2</source>
        <translation>不会重新注册 %1。%2</translation>
    </message>
    <message>
        <source>Write conflict on %1. Another client keeps writing a different document: %2</source>
        <translation>%1 发生写冲突。另一个客户端在不断写入不同的文档：%2</translation>
    </message>
    <message>
        <source>%1 could not be deregistered and will expire within %2 s. %3</source>
        <translation>无法注销 %1，它将在 %2 秒内过期。%3</translation>
    </message>
    <message>
        <source>The cluster is not responding.</source>
        <translation>集群没有响应。</translation>
    </message>
    <message>
        <source>%1 is now kept alive by this command: its previous owner is gone.</source>
        <translation>%1 现由此命令保活：原注册方已不存在。</translation>
    </message>
    <message>
        <source>Documents that were not written: %1. Use edit to change an existing instance, or deregister it first.</source>
        <translation>未写入的文档：%1 个。请用 edit 修改现有实例，或先将其注销。</translation>
    </message>
    <message>
        <source>Its document is different. Pass --take-over to replace it.</source>
        <translation>其文档不同。使用 --take-over 可替换它。</translation>
    </message>
    <message>
        <source>%1 is not registered. %2 Pass --take-over to replace it.</source>
        <translation>%1 未注册。%2 使用 --take-over 可替换它。</translation>
    </message>
    <message>
        <source>%1 was given back to its former owner.</source>
        <translation>%1 已归还给原注册方。</translation>
    </message>
    <message>
        <source>Waiting up to %1 s for its heartbeat, to delete the key if none comes. Press Ctrl+C to skip this.</source>
        <translation>最多等待 %1 秒以确认其心跳，若没有心跳则删除该键。按 Ctrl+C 可跳过等待。</translation>
    </message>
    <message>
        <source>%1 is registered now.</source>
        <translation>%1 现已注册。</translation>
    </message>
    <message>
        <source>If it renews that lease while this command runs, it gets the key back afterwards.</source>
        <translation>如果它在本命令运行期间续租，之后会重新获得该键。</translation>
    </message>
    <message>
        <source>%1 was deleted, because its former owner sent no heartbeat.</source>
        <translation>%1 已被删除，因为其原注册方没有发送心跳。</translation>
    </message>
    <message>
        <source>This command did not give %1 back. If its former owner is still running, check that it is registered.</source>
        <translation>本命令未归还 %1。如果其原注册方仍在运行，请检查它是否已注册。</translation>
    </message>
    <message>
        <source>Its former owner may not have the key back. Run this command again before the key expires, and stop it.</source>
        <translation>该键可能尚未归还给其原注册方。请在该键过期前再次运行本命令，然后停止它。</translation>
    </message>
    <message>
        <source>%1 is drained. %2</source>
        <translation>%1 已摘流。%2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::Reloader</name>
    <message>
        <source>%1 has not ended within a minute, and is killed.</source>
        <translation>%1 在一分钟内未结束，已被终止。</translation>
    </message>
    <message>
        <source>%1 failed with exit status %2.</source>
        <translation>%1 失败，退出状态为 %2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::RunCommand</name>
    <message>
        <source>Port %1 is in use by another program. Stop that program or choose another --port.</source>
        <translation>端口 %1 已被其他程序占用。请停止该程序，或用 --port 另选端口。</translation>
    </message>
    <message>
        <source>Deregistering %1: its command failed (exit status %2).</source>
        <translation>正在注销 %1：其命令失败（退出状态 %2）。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::SelectingCommand</name>
    <message>
        <source>Using %1.</source>
        <translation>使用 %1。</translation>
    </message>
    <message>
        <source>Reading TTLs</source>
        <translation>正在读取 TTL</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::SidecarCommand</name>
    <message>
        <source>Without a command, a check needs the server&apos;s port. Add --port.</source>
        <translation>不带命令时，检查需要服务器的端口。请添加 --port。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::StatusCommand</name>
    <message>
        <source>Services in undetected registries may be unhealthy. Use --layout NAME to check a single registry.</source>
        <translation>未检测到的注册中心里可能有不健康的服务。使用 --layout NAME 可检查单个注册中心。</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>No longer registered, with no sign of a failure: %1.</source>
        <translation>已不再注册，但没有故障迹象：%1。</translation>
    </message>
    <message>
        <source>%1 (was %2)</source>
        <translation>%1（原有 %2 个）</translation>
    </message>
    <message>
        <source>Earlier losses may be missing, because etcd&apos;s past is too large to replay and was only sampled.</source>
        <translation>可能遗漏更早的丢失，因为 etcd 的历史过大，无法重放，只进行了抽样。</translation>
    </message>
    <message>
        <source>A service that has already gone may have left no trace. Add --record to remember what is registered, or list what must run with --expect.</source>
        <translation>已经消失的服务可能没有留下痕迹。请加上 --record 记住已注册的内容，或用 --expect 列出必须运行的服务。</translation>
    </message>
    <message>
        <source>The current state could not be recorded.</source>
        <translation>未能记录当前状态。</translation>
    </message>
    <message>
        <source>Some changes are not confirmed as failures. See why with status -v, and answer with dismiss NAME (intended), expect NAME --optional (a job) or expect NAME --min N (it must run).</source>
        <translation>部分变化未被确认为故障。可用 status -v 查看原因，并用 dismiss NAME（有意为之）、expect NAME --optional（任务）或 expect NAME --min N（必须运行）作出答复。</translation>
    </message>
    <message>
        <source>%1 is no longer registered. %2.</source>
        <translation>%1 已不再注册。%2。</translation>
    </message>
    <message>
        <source>Failed or expired, but not expected to keep running: %1.</source>
        <translation>已失败或过期，但本就不要求持续运行：%1。</translation>
    </message>
    <message>
        <source>%1: %2, for everyone.</source>
        <translation>%1：%2，对所有人生效。</translation>
    </message>
    <message>
        <source>Pattern %1</source>
        <translation>模式 %1</translation>
    </message>
    <message>
        <source>A test registration of %1 has ended.</source>
        <translation>%1 的一个测试注册已结束。</translation>
    </message>
    <message>
        <source>%1 more absent services have such a note. See them with status -v.</source>
        <translation>另有 %1 个不在线的服务带有此类备注。可用 status -v 查看。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::SurveyCommand</name>
    <message>
        <source>The results may be out of date. %1</source>
        <translation>结果可能已过时。%1</translation>
    </message>
    <message>
        <source>No instance of %1 has the URL %2.</source>
        <translation>%1 没有 URL 为 %2 的实例。</translation>
    </message>
    <message>
        <source>No service is registered on %1.</source>
        <translation>%1 上没有已注册的服务。</translation>
    </message>
    <message>
        <source>No service named %1 is registered on %2.</source>
        <translation>%2 上没有注册名为 %1 的服务。</translation>
    </message>
    <message>
        <source>No matching service could be read from %1. Its current state is unknown.</source>
        <translation>未能从 %1 读取到匹配的服务。其当前状态未知。</translation>
    </message>
    <message>
        <source>No service was recognised on %1.</source>
        <translation>在 %1 上未识别出服务。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::WaitCommand</name>
    <message>
        <source>%1 s: %2</source>
        <translation>%1 秒：%2</translation>
    </message>
    <message>
        <source>Waiting for etcd.</source>
        <translation>正在等待 etcd。</translation>
    </message>
    <message>
        <source>%1 may be among the keys that could not be read. Name its layout and namespace, or ask for read access.</source>
        <translation>%1 可能位于无法读取的键中。请指定它的布局和命名空间，或申请读取权限。</translation>
    </message>
    <message>
        <source>Timed out without a current view of %1. %2</source>
        <translation>已超时，未能获得 %1 的当前状态。%2</translation>
    </message>
    <message>
        <source>Last seen: %1</source>
        <translation>最后看到的状态：%1</translation>
    </message>
    <message>
        <source>%1 is not registered.</source>
        <translation>%1 未注册。</translation>
    </message>
    <message>
        <source>%1: %2 matching, %3 not matching.</source>
        <translation>%1：%2 个匹配，%3 个不匹配。</translation>
    </message>
    <message>
        <source>%1: %2 matching in traffic (%3 needed), %4 not matching.</source>
        <translation>%1：%2 个匹配且接收流量（需要 %3 个），%4 个不匹配。</translation>
    </message>
    <message>
        <source>Timed out. %1</source>
        <translation>已超时。%1</translation>
    </message>
    <message>
        <source>No instance of %1 was seen. Check the name if you expected one.</source>
        <translation>未看到 %1 的任何实例。如果本应有实例，请检查名称。</translation>
    </message>
    <message>
        <source>matching</source>
        <translation>匹配</translation>
    </message>
    <message>
        <source>not matching</source>
        <translation>不匹配</translation>
    </message>
    <message>
        <source>%1 is not in the layout %2. Remove the layout from the name or the connection.</source>
        <translation>%1 不在布局 %2 中。请从名称或连接中去掉布局。</translation>
    </message>
    <message>
        <source>%1 selects no service, but resembles %2. Check the name and namespace.</source>
        <translation>%1 未选中任何服务，但与 %2 相似。请检查名称和命名空间。</translation>
    </message>
    <message>
        <source>%1 Not counted without a heartbeat: %2.</source>
        <translation>%1因没有心跳而未计入：%2。</translation>
    </message>
    <message>
        <source>v2 and v3 are counted separately, because no client sees both.</source>
        <translation>v2 和 v3 分别计数，因为没有客户端能同时看到两者。</translation>
    </message>
    <message>
        <source>A drain has deleted a permanent key of %1, so nothing shows when its process stops. Check the process itself.</source>
        <translation>摘流删除了 %1 的一个永久键，因此无法得知其进程何时停止。请直接检查该进程。</translation>
    </message>
    <message>
        <source>%1 Not counted because of restarts, until they have run for %2 minutes: %3.</source>
        <translation>%1 因重启而未计入，需运行满 %2 分钟：%3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::WatchCommand</name>
    <message>
        <source>%1 has not responded yet.</source>
        <translation>%1 尚未响应。</translation>
    </message>
    <message>
        <source>Watching %1 on %2.</source>
        <translation>正在监听 %2 上的 %1。</translation>
    </message>
    <message>
        <source>The leases of %1 of %2 instances are currently unchecked, so these instances may expire without being reported as late.</source>
        <translation>%2 个实例中有 %1 个的租约当前未检查，这些实例可能未报告心跳延迟就过期。</translation>
    </message>
    <message>
        <source>Reconnected to %1.</source>
        <translation>已重新连接到 %1。</translation>
    </message>
    <message>
        <source>Retrying.</source>
        <translation>正在重试。</translation>
    </message>
    <message>
        <source>Polling every 2 s: watch events are not arriving, possibly because a proxy buffers them.</source>
        <translation>每 2 秒轮询一次：收不到监听事件，可能是代理缓冲了事件。</translation>
    </message>
    <message>
        <source>Receiving watch events again from %1.</source>
        <translation>已恢复接收来自 %1 的监听事件。</translation>
    </message>
    <message>
        <source>A new cluster is running at the same addresses. All instances were reloaded.</source>
        <translation>相同地址上运行着一个新集群。已重新加载所有实例。</translation>
    </message>
    <message>
        <source>(back after %1 s)</source>
        <translation>(back after %1 s)</translation>
    </message>
    <message>
        <source>Gap in the %1 registry, revisions %2 to %3: only the net changes were printed.</source>
        <translation>%1 注册中心在修订版本 %2 至 %3 之间存在缺口：仅输出了最终差异。</translation>
    </message>
    <message>
        <source>With --full, watch replays the events that etcd still has.</source>
        <translation>使用 --full 时，watch 会重放 etcd 仍保留的事件。</translation>
    </message>
    <message>
        <source>--share writes to etcd, but the connection is read-only. Remove readonly=true or --share.</source>
        <translation>--share 会写入 etcd，但该连接是只读的。请去掉 readonly=true 或 --share。</translation>
    </message>
    <message>
        <source>The cluster has not been read completely, so the files for Prometheus are not up to date. Run doctor, or give --for more time.</source>
        <translation>集群尚未读取完整，因此 Prometheus 文件不是最新的。请运行 doctor，或为 --for 指定更长的时间。</translation>
    </message>
    <message>
        <source>The registries are up to date again.</source>
        <translation>各注册中心已恢复为最新状态。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::WatchOutputs</name>
    <message>
        <source>Nothing was recorded: the history could not be opened in time.</source>
        <translation>未记录任何内容：未能及时打开历史。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Cli::WriteCommand</name>
    <message>
        <source>Wrote %1 of %2 keys.</source>
        <translation>已写入 %2 个键中的 %1 个。</translation>
    </message>
    <message>
        <source>Keys that will expire after their TTL, unless their owners register them again: %1. To keep them alive, import without --write-only.</source>
        <translation>将在 TTL 结束后过期的键（除非其所有者重新注册）：%1 个。如需保活，请在导入时去掉 --write-only。</translation>
    </message>
    <message>
        <source>Not written: %1</source>
        <translation>未写入：%1</translation>
    </message>
    <message>
        <source>%1 was not written, because its key exists: %2. Pass --take-over to replace it.</source>
        <translation>未写入 %1，因为其键已存在：%2。使用 --take-over 可替换它。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::CloseDialog</name>
    <message>
        <source>Quit</source>
        <translation>退出</translation>
    </message>
    <message>
        <source>Disconnect</source>
        <translation>断开连接</translation>
    </message>
    <message>
        <source>You have 1 registration on %1.</source>
        <translation>你在 %1 上有 1 个注册。</translation>
    </message>
    <message numerus="yes">
        <source>You have %n registrations on %1.</source>
        <translation>
            <numerusform>你在 %1 上有 %n 个注册。</numerusform>
        </translation>
    </message>
    <message>
        <source>Let it &amp;expire</source>
        <translation>等它过期(&amp;E)</translation>
    </message>
    <message>
        <source>Let them &amp;expire</source>
        <translation>等它们过期(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Leave deletes the keys now. Otherwise clients see them until their TTL runs out, as after a crash.</source>
        <translation>注销会立即删除这些键。否则，客户端在 TTL 到期前仍能看到它们，如同进程崩溃。</translation>
    </message>
    <message>
        <source>&amp;Leave and quit</source>
        <translation>注销并退出(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Leave and disconnect</source>
        <translation>注销并断开连接(&amp;L)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterChoice</name>
    <message>
        <source>not a member of the cluster at %1, which is used instead</source>
        <translation>不是 %1 所在集群的成员，已改用该集群</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterFile</name>
    <message>
        <source>a newer release wrote it</source>
        <translation>它由更新的版本写入</translation>
    </message>
    <message>
        <source>it has no version or no list of %1</source>
        <translation>它没有版本号或没有 %1 列表</translation>
    </message>
    <message>
        <source>Can&apos;t read %1: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>invalid JSON at line %1, column %2 (%3)</source>
        <translation>JSON 无效，位于第 %1 行第 %2 列（%3）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterFindings</name>
    <message>
        <source>Not connected. Services and instances were not checked.</source>
        <translation>未连接。未检查服务和实例。</translation>
    </message>
    <message>
        <source>The view is paused. Resume it to check services and instances.</source>
        <translation>视图已暂停。恢复后才会检查服务和实例。</translation>
    </message>
    <message>
        <source>No updates since %1. Findings about services may be out of date.</source>
        <translation>自 %1 起没有更新。有关服务的诊断结果可能已过时。</translation>
    </message>
    <message>
        <source>Registries are still loading.</source>
        <translation>注册中心仍在加载。</translation>
    </message>
    <message>
        <source>Not all nodes have been checked yet.</source>
        <translation>尚未检查完所有节点。</translation>
    </message>
    <message>
        <source>Check the nodes and the connection settings.</source>
        <translation>请检查节点和连接设置。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterGuard</name>
    <message>
        <source>Changes are blocked, because this cluster may be saved as production or read-only. %1</source>
        <translation>更改已被阻止，因为此集群可能已保存为生产环境或只读。%1</translation>
    </message>
    <message>
        <source>Allow changes</source>
        <translation>允许更改</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>production and read-only</source>
        <translation>生产环境且只读</translation>
    </message>
    <message>
        <source>production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>This cluster is treated as %1, as set in the saved connection &quot;%2&quot;.</source>
        <translation>按照已保存的连接“%2”中的设置，此集群被视为%1。</translation>
    </message>
    <message>
        <source>Ignore for this session</source>
        <translation>本次会话中忽略</translation>
    </message>
    <message>
        <source>This cluster is treated as %1: its ID or one of its members matches the saved connection &quot;%2&quot;.</source>
        <translation>此集群被视为%1：其 ID 或某个成员与已保存的连接“%2”一致。</translation>
    </message>
    <message>
        <source>This cluster is treated as %1: it could not be compared with the saved connection &quot;%2&quot;, and may be the same.</source>
        <translation>此集群被视为%1：无法将它与已保存的连接“%2”比较，两者可能是同一集群。</translation>
    </message>
    <message>
        <source>It is a different cluster</source>
        <translation>这是另一个集群</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterKeys</name>
    <message>
        <source>Enter a key.</source>
        <translation>请输入键。</translation>
    </message>
    <message>
        <source>This can&apos;t be undone.</source>
        <translation>此操作无法撤销。</translation>
    </message>
    <message>
        <source>You created the key %1. Delete it in the Keys view.</source>
        <translation>你创建了键 %1。请在“键”视图中删除它。</translation>
    </message>
    <message>
        <source>You overwrote the key %1. Previous values are stored only for instances.</source>
        <translation>你覆盖了键 %1。只有实例的旧值会被保存。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterNotes</name>
    <message>
        <source>etcd had no leader</source>
        <translation>etcd 没有 Leader</translation>
    </message>
    <message>
        <source>etcd was unreachable from this machine</source>
        <translation>etcd 从本机不可达</translation>
    </message>
    <message>
        <source>No client could register</source>
        <translation>客户端均无法注册</translation>
    </message>
    <message>
        <source>Services could not be observed</source>
        <translation>无法观察服务</translation>
    </message>
    <message>
        <source>At %1, %2.</source>
        <translation>%1，%2。</translation>
    </message>
    <message>
        <source>etcd was unreachable from the recorder</source>
        <translation>记录程序无法连接 etcd</translation>
    </message>
    <message>
        <source>The recording was interrupted, as by a sleep</source>
        <translation>记录曾中断，例如因为休眠</translation>
    </message>
    <message>
        <source>etcd member %1 was unreachable</source>
        <translation>etcd 成员 %1 曾不可达</translation>
    </message>
    <message>
        <source>One member fewer for etcd&apos;s quorum</source>
        <translation>etcd 的法定人数少了一个成员</translation>
    </message>
    <message>
        <source>etcd member %1 is unreachable</source>
        <translation>etcd 成员 %1 不可达</translation>
    </message>
    <message>
        <source>%1 had no leader</source>
        <translation>%1 曾没有 Leader</translation>
    </message>
    <message>
        <source>%1 had an instance without its heartbeat key</source>
        <translation>%1 曾有实例缺少心跳键</translation>
    </message>
    <message>
        <source>%1 is degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>%1 was degraded</source>
        <translation>%1 曾降级</translation>
    </message>
    <message>
        <source>etcd member %1 was elected leader</source>
        <translation>etcd 成员 %1 当选为 Leader</translation>
    </message>
    <message>
        <source>etcd has no leader</source>
        <translation>etcd 没有 Leader</translation>
    </message>
    <message>
        <source>etcd cannot be read from this machine</source>
        <translation>本机无法读取 etcd</translation>
    </message>
    <message>
        <source>No client can register</source>
        <translation>所有客户端都无法注册</translation>
    </message>
    <message>
        <source>Services cannot be observed</source>
        <translation>无法观察服务</translation>
    </message>
    <message>
        <source>Its address is %1.</source>
        <translation>其地址为 %1。</translation>
    </message>
    <message>
        <source>%1 has no leader</source>
        <translation>%1 没有 Leader</translation>
    </message>
    <message>
        <source>%1 has an instance without its heartbeat key</source>
        <translation>%1 有实例缺少心跳键</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterNotices</name>
    <message>
        <source>Show the &amp;journal</source>
        <translation>显示事件日志(&amp;J)</translation>
    </message>
    <message>
        <source>Retry no&amp;w</source>
        <translation>立即重试(&amp;W)</translation>
    </message>
    <message>
        <source>Sho&amp;w the nodes</source>
        <translation>显示节点(&amp;W)</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster, so it is not used. Remove it from the connection.</source>
        <translation>%1 属于另一个集群，不会被使用。请将它从连接中删除。</translation>
    </message>
    <message>
        <source>%1 belong to another cluster, so they are not used. Remove them from the connection.</source>
        <translation>%1 属于另一个集群，不会被使用。请将它们从连接中删除。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Write conflict on %1: another process writes a different document to its key. Let your instance leave, or use another port.</source>
        <translation>%1 发生写冲突：另一个进程向其键写入不同的文档。请注销你的实例，或改用其他端口。</translation>
    </message>
    <message>
        <source>Write conflict on %1 of your registrations: another process writes different documents to their keys. Let them leave, or use other ports.</source>
        <translation>你的 %1 个注册发生写冲突：另一个进程向它们的键写入不同的文档。请注销它们，或改用其他端口。</translation>
    </message>
    <message>
        <source>Another client has registered %1 at the same address, so this app no longer keeps it alive.</source>
        <translation>另一个客户端已在同一地址注册了 %1，因此本应用不再为其保活。</translation>
    </message>
    <message>
        <source>The cluster was rebuilt or restored. Your instances are re-registered automatically, but other services may need a restart.</source>
        <translation>集群已被重建或从备份恢复。你的实例会自动重新注册，但其他服务可能需要重启。</translation>
    </message>
    <message>
        <source>Sign in...</source>
        <translation>登录...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterTab</name>
    <message>
        <source>Connecting...</source>
        <translation>正在连接...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ClusterTabBar</name>
    <message>
        <source>Clusters</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>New connection</source>
        <translation>新建连接</translation>
    </message>
    <message>
        <source>%1 (sign in)</source>
        <translation>%1（需登录）</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>Read-only</source>
        <translation>只读</translation>
    </message>
    <message>
        <source>Close this tab</source>
        <translation>关闭此标签页</translation>
    </message>
    <message>
        <source>Quiet</source>
        <translation>静默</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ColumnFitter</name>
    <message>
        <source>Columns that do not fit: %1</source>
        <translation>放不下的列：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Command</name>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>Can&apos;t write the output: %1. Is the disk full?</source>
        <translation>无法写入输出：%1。磁盘是否已满？</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 / %2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::CommandLine</name>
    <message>
        <source>No saved connection is named %1.</source>
        <translation>没有名为 %1 的已保存连接。</translation>
    </message>
    <message>
        <source>No saved connection is named %1. Saved connections: %2.</source>
        <translation>没有名为 %1 的已保存连接。已保存的连接：%2。</translation>
    </message>
    <message>
        <source>Use either --etcd or --profile, not both.</source>
        <translation>--etcd 和 --profile 只能使用其一。</translation>
    </message>
    <message>
        <source>The first line of %1 is empty.</source>
        <translation>%1 的第一行为空。</translation>
    </message>
    <message>
        <source>The password in %1 begins or ends with a space, which counts as part of it.</source>
        <translation>%1 中的密码以空格开头或结尾，空格也算作密码的一部分。</translation>
    </message>
    <message>
        <source>Password for %1: </source>
        <translation>%1 的密码：</translation>
    </message>
    <message>
        <source>No password was given for %1: set ETCD_REGISTRY_PASSWORD or use --password-file.</source>
        <translation>未提供 %1 的密码：请设置 ETCD_REGISTRY_PASSWORD 或使用 --password-file。</translation>
    </message>
    <message>
        <source>Passphrase for %1: </source>
        <translation>%1 的口令：</translation>
    </message>
    <message>
        <source>%1 needs https: write https:// before the host, or unset the variable.</source>
        <translation>%1 需要 https：请在主机前写上 https://，或取消设置该变量。</translation>
    </message>
    <message>
        <source>%1 is not supported: add the option readonly=true to the connection string, or unset the variable.</source>
        <translation>不支持 %1：请在连接字符串中添加选项 readonly=true，或取消设置该变量。</translation>
    </message>
    <message>
        <source>The password is visible in the process list. Set ETCD_REGISTRY_PASSWORD instead, or use --password-file.</source>
        <translation>密码在进程列表中可见。请改为设置 ETCD_REGISTRY_PASSWORD，或使用 --password-file。</translation>
    </message>
    <message>
        <source>ETCDCTL_CERT and ETCDCTL_KEY must be set together.</source>
        <translation>ETCDCTL_CERT 和 ETCDCTL_KEY 必须同时设置。</translation>
    </message>
    <message>
        <source>%1 is set but ignored.</source>
        <translation>%1 已设置，但被忽略。</translation>
    </message>
    <message>
        <source>A command is missing after --.</source>
        <translation>-- 之后缺少命令。</translation>
    </message>
    <message>
        <source>A command is missing: %1.</source>
        <translation>缺少命令：%1。</translation>
    </message>
    <message>
        <source>%1 needs %2.</source>
        <translation>%1 需要 %2。</translation>
    </message>
    <message>
        <source>An argument is empty: omit it or give a value.</source>
        <translation>有参数为空：请省略它或给出值。</translation>
    </message>
    <message>
        <source>Unexpected URL argument. Pass a connection string with --etcd.</source>
        <translation>不应出现 URL 参数。请用 --etcd 传入连接字符串。</translation>
    </message>
    <message>
        <source>Unexpected argument %1. Quote a name that contains spaces.</source>
        <translation>多余的参数 %1。含空格的名称请加引号。</translation>
    </message>
    <message>
        <source>%1 has no option %2.</source>
        <translation>%1 没有选项 %2。</translation>
    </message>
    <message>
        <source>--%1 is empty: omit it or give a value.</source>
        <translation>--%1 为空：请省略它或给出值。</translation>
    </message>
    <message>
        <source>%1 must be one of %2, not %3.</source>
        <translation>%1 必须是 %2 之一，而不是 %3。</translation>
    </message>
    <message>
        <source>--write-only and --no-ttl can&apos;t be used with a command.</source>
        <translation>--write-only 和 --no-ttl 不能与命令一起使用。</translation>
    </message>
    <message>
        <source>%1 does not run a command: remove the arguments after --.</source>
        <translation>%1 不运行命令：请删除 -- 之后的参数。</translation>
    </message>
    <message>
        <source>--path must be a URL path that begins with /.</source>
        <translation>--path 必须是以 / 开头的 URL 路径。</translation>
    </message>
    <message>
        <source>Can&apos;t ask for confirmation without a terminal. Add --yes to make the change, or --dry-run to see it.</source>
        <translation>没有终端，无法请求确认。添加 --yes 以执行更改，或添加 --dry-run 以预览。</translation>
    </message>
    <message>
        <source>Can&apos;t ask for confirmation without a terminal. Add --yes to deregister the instances.</source>
        <translation>没有终端，无法请求确认。添加 --yes 以注销这些实例。</translation>
    </message>
    <message>
        <source>--%1 must be one of %2, not %3.</source>
        <translation>--%1 必须是 %2 之一，而不是 %3。</translation>
    </message>
    <message>
        <source>--root needs a --layout other than native, whose key prefix is always services/.</source>
        <translation>--root 需要 native 以外的 --layout；native 的键前缀固定为 services/。</translation>
    </message>
    <message>
        <source>%1 needs one layout. --layout all is for %2.</source>
        <translation>%1 需要单个布局。--layout all 仅适用于 %2。</translation>
    </message>
    <message>
        <source>--root can&apos;t be used with --layout all, which detects the roots.</source>
        <translation>--root 不能与 --layout all 一起使用，后者会自动检测根路径。</translation>
    </message>
    <message>
        <source>--%1 must be a number from %2 to %3.</source>
        <translation>--%1 必须是 %2 到 %3 之间的数字。</translation>
    </message>
    <message>
        <source>See %1.</source>
        <translation>参见 %1。</translation>
    </message>
    <message>
        <source>--count can&apos;t be used with a command, which gets a single port.</source>
        <translation>--count 不能与命令一起使用，命令只会获得一个端口。</translation>
    </message>
    <message>
        <source>--output and --json can&apos;t be used with a command, which writes to stdout itself.</source>
        <translation>--output 和 --json 不能与命令一起使用，命令自己会写入 stdout。</translation>
    </message>
    <message>
        <source>--count needs --port, because each instance gets its own port.</source>
        <translation>--count 需要 --port，因为每个实例使用各自的端口。</translation>
    </message>
    <message>
        <source>%1 consecutive ports starting at %2 would exceed port 65535.</source>
        <translation>从 %2 开始的 %1 个连续端口会超过端口 65535。</translation>
    </message>
    <message>
        <source>The documents of %1 instances exceed the limit of %2 MiB in total.</source>
        <translation>%1 个实例的文档总计超过了 %2 MiB 的上限。</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>对象</translation>
    </message>
    <message>
        <source>an array</source>
        <translation>数组</translation>
    </message>
    <message>
        <source>null</source>
        <translation>null</translation>
    </message>
    <message>
        <source>a boolean</source>
        <translation>布尔值</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>--doc: %1</source>
        <translation>--doc：%1</translation>
    </message>
    <message>
        <source>--field %1: %2</source>
        <translation>--field %1：%2</translation>
    </message>
    <message>
        <source>--field %1=%2 is stored as text. Write %1:=%2 for %3.</source>
        <translation>--field %1=%2 将按文本存储。若要存为%3，请写成 %1:=%2。</translation>
    </message>
    <message>
        <source>Expected a command. Pass a connection string with --etcd.</source>
        <translation>此处应为命令。请用 --etcd 传入连接字符串。</translation>
    </message>
    <message>
        <source>Unknown command &quot;%1&quot;.</source>
        <translation>未知命令“%1”。</translation>
    </message>
    <message>
        <source>Unknown command &quot;%1&quot;. Did you mean &quot;%2&quot;?</source>
        <translation>未知命令“%1”。你是想用“%2”吗？</translation>
    </message>
    <message>
        <source>Give --namespace once for both sides, or once for each.</source>
        <translation>--namespace 可给出一次用于两侧，或为每侧各给出一次。</translation>
    </message>
    <message>
        <source>Only one side can be standard input.</source>
        <translation>只能有一侧是标准输入。</translation>
    </message>
    <message>
        <source>Neither side uses --etcd or --profile. Write now for that connection.</source>
        <translation>两侧都没有使用 --etcd 或 --profile。要使用该连接，请写 now。</translation>
    </message>
    <message>
        <source>There is no file %1. For a cluster, write now, profile:NAME or http://HOST:PORT; for a moment, rev:N or a time such as 18:02.</source>
        <translation>文件 %1 不存在。若指的是集群，请写 now、profile:NAME 或 http://HOST:PORT；若指的是时刻，请写 rev:N 或 18:02 这样的时间。</translation>
    </message>
    <message>
        <source>--field %1 is stored under that literal name. Write %2:=[...] for an array.</source>
        <translation>--field %1 将按此字面名称存储。如需数组，请写 %2:=[...]。</translation>
    </message>
    <message>
        <source>expect needs exactly one of --min N, --optional, --clear and --print.</source>
        <translation>expect 需要且只能使用 --min N、--optional、--clear 和 --print 中的一个。</translation>
    </message>
    <message>
        <source>--where ends without a value. For any value, write FIELD:/./.</source>
        <translation>--where 末尾缺少值。要匹配任意值，请写 FIELD:/./。</translation>
    </message>
    <message>
        <source>--expect takes one file.</source>
        <translation>--expect 只接受一个文件。</translation>
    </message>
    <message>
        <source>--expect, --metrics and --targets need different files.</source>
        <translation>--expect、--metrics 和 --targets 必须使用不同的文件。</translation>
    </message>
    <message>
        <source>--min must be a whole number from 1 to %1. Use %2 for an absent service.</source>
        <translation>--min 必须是 1 到 %1 的整数。对于不存在的服务，请使用 %2。</translation>
    </message>
    <message>
        <source>Use either --path or --grpc, not both.</source>
        <translation>--path 和 --grpc 不能同时使用。</translation>
    </message>
    <message>
        <source>--output prometheus is only for status. watch has --metrics FILE.</source>
        <translation>--output prometheus 仅用于 status。watch 请使用 --metrics FILE。</translation>
    </message>
    <message>
        <source>--baseline can&apos;t be used with NAME or --undo.</source>
        <translation>--baseline 不能与 NAME 或 --undo 同时使用。</translation>
    </message>
    <message>
        <source>--gone can&apos;t be used with --min, --only or --renewed.</source>
        <translation>--gone 不能与 --min、--only 或 --renewed 同时使用。</translation>
    </message>
    <message>
        <source>Past states are not recorded: remove --at, or state from --where.</source>
        <translation>过去的状态没有记录：请去掉 --at，或从 --where 中去掉 state。</translation>
    </message>
    <message>
        <source>--metrics and --targets need a file name, not -. To print the metrics, use status --output prometheus.</source>
        <translation>--metrics 和 --targets 需要文件名，不能是 -。如需输出指标，请使用 status --output prometheus。</translation>
    </message>
    <message>
        <source>%1 could mean %2. Use one of these names.</source>
        <translation>%1 可能指 %2。请使用其中一个名称。</translation>
    </message>
    <message>
        <source> or </source>
        <translation> 或 </translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>是否要找 %1？</translation>
    </message>
    <message>
        <source>To select %1, remove the namespace from the connection string.</source>
        <translation>要选择 %1，请从连接字符串中删除命名空间。</translation>
    </message>
    <message>
        <source>Unexpected argument %1. After the name, join takes one existing node script. Put a command after --, a port after --port, and quote a name that contains spaces.</source>
        <translation>意外的参数 %1。join 在名称之后只接受一个已存在的 node 脚本。请把命令写在 -- 之后，端口写在 --port 之后，并给含空格的名称加引号。</translation>
    </message>
    <message>
        <source>--permanent can&apos;t be used with --baseline or --undo. --undo alone also takes back accepted keys.</source>
        <translation>--permanent 不能与 --baseline 或 --undo 同时使用。单独使用 --undo 也会撤回已接受的键。</translation>
    </message>
    <message>
        <source>%1 is registered under that literal name. For a namespace, end the connection string with it, as in HOST:PORT/%2.</source>
        <translation>%1 将按字面名称注册。如需使用命名空间，请将其写在连接字符串末尾，例如 HOST:PORT/%2。</translation>
    </message>
    <message>
        <source>Unexpected address. Select an instance with --url, and a cluster with --etcd.</source>
        <translation>多余的地址。请用 --url 选择实例，用 --etcd 选择集群。</translation>
    </message>
    <message>
        <source>--output url is only for lookup.</source>
        <translation>--output url 仅适用于 lookup。</translation>
    </message>
    <message>
        <source>%1 fits services in different namespaces. End the connection string with the namespace, and give the name alone.</source>
        <translation>%1 匹配不同命名空间中的服务。请在连接字符串末尾写上命名空间，并只给出名称。</translation>
    </message>
    <message>
        <source>Unexpected address. Pass the instance&apos;s address with -h, and a cluster with --etcd.</source>
        <translation>此处不应有地址。请用 -h 传入实例的地址，用 --etcd 传入集群。</translation>
    </message>
    <message>
        <source>Pass etcdctl&apos;s flags as one argument: -e &apos;--endpoints=HOSTS --cacert=FILE&apos;.</source>
        <translation>请把 etcdctl 的参数作为一个整体传入：-e &apos;--endpoints=HOSTS --cacert=FILE&apos;。</translation>
    </message>
    <message>
        <source>Put it in the connection string, as in HOST:PORT?%1=%2.</source>
        <translation>请把它写在连接字符串中，例如 HOST:PORT?%1=%2。</translation>
    </message>
    <message>
        <source>Did you mean --%1?</source>
        <translation>是否指 --%1？</translation>
    </message>
    <message>
        <source>%1 can&apos;t be run. %2</source>
        <translation>无法运行 %1。%2</translation>
    </message>
    <message>
        <source>Registered: %1</source>
        <translation>已注册：%1</translation>
    </message>
    <message>
        <source>--where has a term without a value: %1</source>
        <translation>--where 中有一个条件缺少值：%1</translation>
    </message>
    <message>
        <source>%1 needs NAME, or an exact host in --where, such as host=10.0.0.1. Other filters can match too much.</source>
        <translation>%1 需要 NAME，或在 --where 中给出确切的主机，例如 host=10.0.0.1。其他过滤条件可能匹配过多。</translation>
    </message>
    <message>
        <source>Nothing was changed, because --where also matches %1, which is not on the host %2. Give the whole name or address, in quotes: --where &apos;host=&quot;HOST&quot;&apos;.</source>
        <translation>未做任何更改，因为 --where 还匹配了 %1，而它不在主机 %2 上。请给出完整的名称或地址并加上引号：--where &apos;host=&quot;HOST&quot;&apos;。</translation>
    </message>
    <message>
        <source>--take-over and --no-take-over can&apos;t be used together.</source>
        <translation>--take-over 和 --no-take-over 不能同时使用。</translation>
    </message>
    <message>
        <source>%1 is not registered here. %2</source>
        <translation>%1 未在此处注册。%2</translation>
    </message>
    <message>
        <source>Using %1.</source>
        <translation>使用 %1。</translation>
    </message>
    <message>
        <source>%1 is only at %2, which may be another environment. With --yes, write the path that you mean.</source>
        <translation>%1 仅存在于 %2，那可能是另一个环境。使用 --yes 时，请写出你所指的路径。</translation>
    </message>
    <message>
        <source>Select the instances to deregister with a service NAME, --url or --where.</source>
        <translation>请用服务名 NAME、--url 或 --where 选择要注销的实例。</translation>
    </message>
    <message>
        <source>Nothing was changed. %1</source>
        <translation>未做任何更改。%1</translation>
    </message>
    <message>
        <source>Use only one of --check-path, --check-grpc and --check-command.</source>
        <translation>--check-path、--check-grpc 和 --check-command 只能使用其中一个。</translation>
    </message>
    <message>
        <source>--check-path must be a URL path that begins with /.</source>
        <translation>--check-path 必须是以 / 开头的 URL 路径。</translation>
    </message>
    <message>
        <source>--check-command is empty. Give it a command for the shell.</source>
        <translation>--check-command 为空。请提供一条 shell 命令。</translation>
    </message>
    <message>
        <source>--check-interval must be at least 50ms.</source>
        <translation>--check-interval 至少为 50ms。</translation>
    </message>
    <message>
        <source>--write-only and --no-ttl can&apos;t be used with a check.</source>
        <translation>--write-only 和 --no-ttl 不能与检查一起使用。</translation>
    </message>
    <message>
        <source>--count can&apos;t be used with a check. Run one join for each port.</source>
        <translation>--count 不能与检查一起使用。请为每个端口运行一个 join。</translation>
    </message>
    <message>
        <source>Unexpected argument %1. Quote a name that contains spaces, and put a command after --.</source>
        <translation>多余的参数 %1。名称含空格时请加引号，命令请放在 -- 之后。</translation>
    </message>
    <message>
        <source>--output markdown is only for history --incidents.</source>
        <translation>--output markdown 仅适用于 history --incidents。</translation>
    </message>
    <message>
        <source>--comment can have at most %1 characters.</source>
        <translation>--comment 最多可含 %1 个字符。</translation>
    </message>
    <message>
        <source>--share can&apos;t be used with --print.</source>
        <translation>--share 不能与 --print 同时使用。</translation>
    </message>
    <message>
        <source>--test can&apos;t be used with --no-ttl or --take-over.</source>
        <translation>--test 不能与 --no-ttl 或 --take-over 同时使用。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::CommandTable</name>
    <message>
        <source>register an instance and keep it alive</source>
        <translation>注册实例并保活</translation>
    </message>
    <message>
        <source>apply a scenario file</source>
        <translation>应用场景文件</translation>
    </message>
    <message>
        <source>FILE (- for stdin) is JSON with optional comments. It lists services with their documents, instance counts and layouts, and when instances crash, pause, flap, change or leave. See scenario.schema.json and the example in share/etcd-registry-browser.
Runs until SIGINT or SIGTERM, then deregisters the instances and prints a summary on stderr. Gives up if the cluster confirms nothing for three seconds.</source>
        <translation>FILE（- 表示 stdin）是可带注释的 JSON，列出各服务及其文档、实例数和布局，以及实例何时崩溃、暂停、抖动、变更或注销。参见 share/etcd-registry-browser 中的 scenario.schema.json 和示例。
持续运行到收到 SIGINT 或 SIGTERM，然后注销实例并在 stderr 上输出摘要。若集群三秒内没有任何确认，则放弃。</translation>
    </message>
    <message>
        <source>deregister instances by deleting their keys</source>
        <translation>删除键以注销实例</translation>
    </message>
    <message>
        <source>change the document of a running instance</source>
        <translation>修改运行中实例的文档</translation>
    </message>
    <message>
        <source>set the weight of a service&apos;s instances</source>
        <translation>设置服务实例的权重</translation>
    </message>
    <message>
        <source>Writes N as the framework expects it. Weight 0 is refused where it means the default weight. Output and exit statuses are those of edit.</source>
        <translation>按框架要求的形式写入 N。若权重 0 表示默认权重，则拒绝设为 0。输出和退出状态与 edit 相同。</translation>
    </message>
    <message>
        <source>take a service&apos;s instances out of traffic</source>
        <translation>为服务的实例摘流</translation>
    </message>
    <message>
        <source>Without --url, drains all instances of NAME. The previous value is stored on this machine first, for undrain and etcd-registry-browser. Output and exit statuses are those of edit.</source>
        <translation>不带 --url 时，为 NAME 的所有实例摘流。原值会先保存在本机，供 undrain 和 etcd-registry-browser 使用。输出和退出状态与 edit 相同。</translation>
    </message>
    <message>
        <source>put drained instances back into traffic</source>
        <translation>为已摘流的实例恢复流量</translation>
    </message>
    <message>
        <source>show the state of each service, worst first</source>
        <translation>显示各服务的状态，最严重的在前</translation>
    </message>
    <message>
        <source>list registered instances</source>
        <translation>列出已注册的实例</translation>
    </message>
    <message>
        <source>print a random instance of a service</source>
        <translation>随机输出服务的一个实例</translation>
    </message>
    <message>
        <source>print registry events as they happen</source>
        <translation>实时输出注册中心的事件</translation>
    </message>
    <message>
        <source>list cluster members and their health</source>
        <translation>列出集群成员及其健康状况</translation>
    </message>
    <message>
        <source>Prints a row for each advertised client URL, and for any other host in the connection string. An unreachable member is reported under STATUS and does not fail the command.</source>
        <translation>为每个公布的客户端 URL 以及连接字符串中的其他主机各输出一行。不可达的成员会在 STATUS 列中报告，不会导致命令失败。</translation>
    </message>
    <message>
        <source>detect the service registries in a cluster</source>
        <translation>检测集群中的服务注册中心</translation>
    </message>
    <message>
        <source>list the supported registry layouts</source>
        <translation>列出支持的注册中心布局</translation>
    </message>
    <message>
        <source>Shows the names that --layout accepts, and which layouts are writable. Add your own as files in ~/.local/share/etcd-registry-browser/layouts.</source>
        <translation>显示 --layout 接受的名称，以及哪些布局可写。自定义布局文件请放在 ~/.local/share/etcd-registry-browser/layouts 中。</translation>
    </message>
    <message>
        <source>diagnose registry, cluster and connection problems</source>
        <translation>诊断注册中心、集群和连接的问题</translation>
    </message>
    <message>
        <source>export instances as JSON lines</source>
        <translation>将实例导出为 JSON 行</translation>
    </message>
    <message>
        <source>register exported instances and keep them alive</source>
        <translation>注册导出的实例并保活</translation>
    </message>
    <message>
        <source>print commands that recreate a service&apos;s instances</source>
        <translation>输出可重建服务实例的命令</translation>
    </message>
    <message>
        <source>FORMAT is one of %1. Passwords are omitted: set PASSWORD before running the commands.</source>
        <translation>FORMAT 是 %1 之一。输出不含密码：运行这些命令前请设置 PASSWORD。</translation>
    </message>
    <message>
        <source>list saved connections</source>
        <translation>列出已保存的连接</translation>
    </message>
    <message>
        <source>Shows the connections saved in etcd-registry-browser, for use with --profile. Saved passwords are in the system keychain.</source>
        <translation>显示 etcd-registry-browser 中保存的连接，供 --profile 使用。已保存的密码位于系统钥匙串中。</translation>
    </message>
    <message>
        <source>generate shell completion</source>
        <translation>生成 shell 补全脚本</translation>
    </message>
    <message>
        <source>generate the manual page (view it with man -l -)</source>
        <translation>生成英文手册页（用 man -l - 查看）</translation>
    </message>
    <message>
        <source>show general help, or help for a command</source>
        <translation>显示总体帮助或某个命令的帮助</translation>
    </message>
    <message>
        <source>Connection string (default: ETCD_REGISTRY, then ETCDCTL_ENDPOINTS, then 127.0.0.1:4001).</source>
        <translation>连接字符串（默认依次为 ETCD_REGISTRY、ETCDCTL_ENDPOINTS、127.0.0.1:4001）。</translation>
    </message>
    <message>
        <source>Use a saved connection (see profiles).</source>
        <translation>使用已保存的连接（参见 profiles）。</translation>
    </message>
    <message>
        <source>Read the password from the first line of FILE.</source>
        <translation>从 FILE 的第一行读取密码。</translation>
    </message>
    <message>
        <source>Registry layout: native or a framework&apos;s (see layouts). The default depends on the command. With all, the commands %1 cover every detected registry.</source>
        <translation>注册中心布局：native 或某个框架的布局（参见 layouts）。默认值取决于命令。设为 all 时，%1 命令涵盖所有检测到的注册中心。</translation>
    </message>
    <message>
        <source>Key prefix of the registry (default: the layout&apos;s).</source>
        <translation>注册中心的键前缀（默认：布局的键前缀）。</translation>
    </message>
    <message>
        <source>Coloured output: auto (default; on a terminal, unless NO_COLOR is set), always or never.</source>
        <translation>彩色输出：auto（默认；在终端上且未设置 NO_COLOR 时启用）、always 或 never。</translation>
    </message>
    <message>
        <source>Show help.</source>
        <translation>显示帮助。</translation>
    </message>
    <message>
        <source>Print the version.</source>
        <translation>输出版本。</translation>
    </message>
    <message>
        <source>Port of the instance (default: none; with COMMAND, a free port).</source>
        <translation>实例的端口（默认：无；带 COMMAND 时为一个空闲端口）。</translation>
    </message>
    <message>
        <source>Register N instances on consecutive ports.</source>
        <translation>在连续的端口上注册 N 个实例。</translation>
    </message>
    <message>
        <source>Look up N times and show how often each instance was chosen.</source>
        <translation>查找 N 次，并显示每个实例被选中的次数。</translation>
    </message>
    <message>
        <source>Add a field to the document; may be repeated. Use KEY:=JSON for non-string values. metadata.zone=eu sets a nested field if the layout declares that object.</source>
        <translation>向文档添加字段；可重复使用。非字符串值请用 KEY:=JSON。若布局声明了相应对象，metadata.zone=eu 可设置嵌套字段。</translation>
    </message>
    <message>
        <source>Read the document, a JSON object, from FILE (- for stdin).</source>
        <translation>从 FILE（- 表示 stdin）读取文档，即一个 JSON 对象。</translation>
    </message>
    <message>
        <source>Do not re-register if another client deletes or overwrites the key. In v3, an edit that keeps the lease is never reverted.</source>
        <translation>键被其他客户端删除或覆盖时不重新注册。在 v3 中，保留租约的编辑永远不会被还原。</translation>
    </message>
    <message>
        <source>Delay between SIGTERM and SIGKILL, in milliseconds or with a unit (default: 5000).</source>
        <translation>从 SIGTERM 到 SIGKILL 的延迟，以毫秒计或带单位（默认：5000）。</translation>
    </message>
    <message>
        <source>Write the keys once and exit. They expire after their TTL.</source>
        <translation>写入键一次后退出。键在 TTL 结束后过期。</translation>
    </message>
    <message>
        <source>Like --write-only, but the keys stay until they are deleted.</source>
        <translation>与 --write-only 类似，但键会一直保留到被删除。</translation>
    </message>
    <message>
        <source>Show the changes without writing them.</source>
        <translation>只显示更改，不写入。</translation>
    </message>
    <message>
        <source>Print the planned keys in export format without writing them.</source>
        <translation>以导出格式输出计划写入的键，但不写入。</translation>
    </message>
    <message>
        <source>Send an HTTP GET for PATH; a status below 400 counts as reachable.</source>
        <translation>对 PATH 发送 HTTP GET 请求；状态码低于 400 即视为可达。</translation>
    </message>
    <message>
        <source>Select only instances with this URL.</source>
        <translation>只选择具有此 URL 的实例。</translation>
    </message>
    <message>
        <source>Do not ask for confirmation.</source>
        <translation>不请求确认。</translation>
    </message>
    <message>
        <source>Print full documents as trees.</source>
        <translation>以树形输出完整文档。</translation>
    </message>
    <message>
        <source>Print the full document as a tree. With COMMAND, report registration on stderr instead.</source>
        <translation>以树形输出完整文档。带 COMMAND 时，改为在 stderr 上报告注册情况。</translation>
    </message>
    <message>
        <source>Report on stderr when the watch starts.</source>
        <translation>监听开始时在 stderr 上报告。</translation>
    </message>
    <message>
        <source>Also list the checks that passed or could not run.</source>
        <translation>同时列出已通过或无法执行的检查。</translation>
    </message>
    <message>
        <source>Exit after TIME, such as 500ms, 30s, 1h30m or 1d (default unit: seconds).</source>
        <translation>经过 TIME 后退出，如 500ms、30s、1h30m 或 1d（默认单位：秒）。</translation>
    </message>
    <message>
        <source>Exit when EVENT occurs: joined, changed, left, expired, late or gone.</source>
        <translation>发生 EVENT 时退出：joined、changed、left、expired、late 或 gone。</translation>
    </message>
    <message>
        <source>Same as --output json.</source>
        <translation>等同于 --output json。</translation>
    </message>
    <message>
        <source>A host without a port tries 4001, then 2379. To discover the hosts, use srv://DOMAIN or discovery+https://HOST/TOKEN.</source>
        <translation>未写端口的主机先尝试 4001，再尝试 2379。要自动发现主机，请使用 srv://DOMAIN 或 discovery+https://HOST/TOKEN。</translation>
    </message>
    <message>
        <source>Connection string, used when neither --etcd nor --profile is given.</source>
        <translation>连接字符串，在未给出 --etcd 和 --profile 时使用。</translation>
    </message>
    <message>
        <source>Password, unless --password-file or the connection string provides one.</source>
        <translation>密码，在 --password-file 和连接字符串都未提供时使用。</translation>
    </message>
    <message>
        <source>Passphrase of the client key.</source>
        <translation>客户端私钥的口令。</translation>
    </message>
    <message>
        <source>Fallback for ETCD_REGISTRY.</source>
        <translation>ETCD_REGISTRY 的后备值。</translation>
    </message>
    <message>
        <source>Fallback for ETCDCTL_ENDPOINTS.</source>
        <translation>ETCDCTL_ENDPOINTS 的后备值。</translation>
    </message>
    <message>
        <source>Ignored. Use the connection option api.</source>
        <translation>被忽略。请使用连接选项 api。</translation>
    </message>
    <message>
        <source>Defaults for ca, cert and key. With a certificate, hosts without a protocol use https. Ignored with --profile.</source>
        <translation>ca、cert 和 key 的默认值。有证书时，未写协议的主机使用 https。使用 --profile 时被忽略。</translation>
    </message>
    <message>
        <source>Default credentials. Ignored with --profile. On a terminal, you are prompted for a missing password. Unused ETCDCTL variables are reported on stderr.</source>
        <translation>默认凭据。使用 --profile 时被忽略。在终端上，缺少密码时会提示输入。未使用的 ETCDCTL 变量会在 stderr 上报告。</translation>
    </message>
    <message>
        <source>The editor that edit runs.</source>
        <translation>edit 运行的编辑器。</translation>
    </message>
    <message>
        <source>If not empty, disables colours unless --color always is given.</source>
        <translation>非空时禁用颜色，除非给出 --color always。</translation>
    </message>
    <message>
        <source>Success.</source>
        <translation>成功。</translation>
    </message>
    <message>
        <source>Invalid command line or input file.</source>
        <translation>命令行或输入文件无效。</translation>
    </message>
    <message>
        <source>The cluster was unreachable, the request was refused, or the output could not be written.</source>
        <translation>集群不可达、请求被拒绝，或无法写入输出。</translation>
    </message>
    <message>
        <source>join with COMMAND exits with the status of COMMAND.</source>
        <translation>带 COMMAND 的 join 以 COMMAND 的状态退出。</translation>
    </message>
    <message>
        <source>Alias: %1.</source>
        <translation>别名：%1。</translation>
    </message>
    <message>
        <source>Prints the service name of each instance in or under the connection&apos;s namespace. NAME selects one service. On a terminal, prints a table with URLs and, for up to 1,000 leases, states and remaining TTLs.
JSON fields with --layout all: layout, namespace, name, url, key, state and document.
With --at, prints the instances of a past moment, without states. A revision is read from etcd or, if it is compacted, from the history. A time must have been recorded. If a registry&apos;s instances are not known for that moment, the exit status is 3.</source>
        <translation>输出连接的命名空间及其下级中每个实例的服务名。NAME 用于选择一个服务。在终端上输出带 URL 的表格；租约不超过 1,000 个时还包含状态和剩余 TTL。
使用 --layout all 时的 JSON 字段：layout、namespace、name、url、key、state 和 document。
使用 --at 时，输出过去某一时刻的实例，不含状态。修订版本从 etcd 读取；若已被压缩，则从历史记录读取。时间则必须曾被记录。若某个注册中心在该时刻的实例未知，退出状态为 3。</translation>
    </message>
    <message>
        <source>Print only events that may have happened after an age (90m), a time (18:02, 2026-01-31T18:02) or a revision (rev:1234).</source>
        <translation>只输出可能发生在此之后的事件：距今时长（90m）、时间（18:02、2026-01-31T18:02）或修订版本（rev:1234）。</translation>
    </message>
    <message>
        <source>Watch all detected registries, and keep their history as the window does.</source>
        <translation>监听所有检测到的注册中心，并像窗口一样保存其历史记录。</translation>
    </message>
    <message>
        <source>compare two clusters, export files or moments by service</source>
        <translation>按服务比较两个集群、导出文件或时刻</translation>
    </message>
    <message>
        <source>A side is an export file (- for stdin), now for the current connection, profile:NAME for a saved one, or a connection string. Begin that with http:// or https://, unless it has an IP address and a port, or the port 2379.
A moment of the current connection is rev:N, an age (90m) or a time (18:02), as for list --at. The history is only read.
Shows services that only one side has, and those whose instance counts, versions or fields differ. A cluster is compared with all detected registries, unless a layout is given or its connection has a namespace.
The exit status is 0 if the sides are equal, 1 if they differ, and 3 if a cluster can&apos;t be read or a side is incomplete or out of date.
JSON fields: layout, namespace, name, differences, a, b, fields and instances.</source>
        <translation>每一侧可以是导出文件（- 表示 stdin）、表示当前连接的 now、表示已保存连接的 profile:NAME，或连接字符串。连接字符串须以 http:// 或 https:// 开头，除非它含有 IP 地址和端口，或端口为 2379。
当前连接的某一时刻可写成 rev:N、距今时长（90m）或时间（18:02），与 list --at 相同。历史记录只会被读取。
显示只存在于一侧的服务，以及实例数、版本或字段不同的服务。除非指定了布局或连接带有命名空间，否则比较集群中所有检测到的注册中心。
两侧相同时退出状态为 0，不同时为 1，无法读取集群或某一侧不完整、已过时则为 3。
JSON 字段：layout、namespace、name、differences、a、b、fields 和 instances。</translation>
    </message>
    <message>
        <source>Compare only this namespace. Give it twice for a namespace of A and one of B.</source>
        <translation>只比较此命名空间。给出两次则分别指定 A 和 B 的命名空间。</translation>
    </message>
    <message>
        <source>Ignore the field at this dotted path; may be repeated.</source>
        <translation>忽略此点分路径所指的字段；可重复使用。</translation>
    </message>
    <message>
        <source>Read a past moment: an age (90m), a time (18:02, 2026-01-31T18:02) or a revision (rev:1234).</source>
        <translation>读取过去某一时刻的实例：距今时长（90m）、时间（18:02、2026-01-31T18:02）或修订版本（rev:1234）。</translation>
    </message>
    <message>
        <source>accept a service&apos;s losses, or that it is gone</source>
        <translation>忽略服务的实例丢失或消失</translation>
    </message>
    <message>
        <source>set a service&apos;s minimum, or mark it as optional</source>
        <translation>设置服务的最少实例数，或将其标记为可选</translation>
    </message>
    <message>
        <source>The service is degraded below N instances in traffic. At or above N, losses raise no alarm.</source>
        <translation>接收流量的实例少于 N 个时服务降级。达到 N 个时，实例丢失不会触发告警。</translation>
    </message>
    <message>
        <source>The service may be absent, as a scheduled job is.</source>
        <translation>该服务可以不存在，例如定时任务。</translation>
    </message>
    <message>
        <source>Remove the minimum and the mark as optional.</source>
        <translation>移除最少实例数和可选标记。</translation>
    </message>
    <message>
        <source>Set the field at a dotted path; may be repeated. It keeps its type, and a new field is a string. Use KEY:=JSON for another type.</source>
        <translation>设置点分路径处的字段，可重复使用。字段保持原有类型，新字段为字符串。其他类型请使用 KEY:=JSON。</translation>
    </message>
    <message>
        <source>SHELL is bash, zsh or fish. For zsh, save it as _etcd-registry in a folder of fpath. For bash: source &lt;(etcd-registry completion bash)</source>
        <translation>SHELL 为 bash、zsh 或 fish。zsh 请将输出保存为 fpath 某个目录中的 _etcd-registry。bash 请运行：source &lt;(etcd-registry completion bash)</translation>
    </message>
    <message>
        <source>wait until a service has the wanted instances</source>
        <translation>等待服务具有所需的实例</translation>
    </message>
    <message>
        <source>With --expect, a change in a service&apos;s state is an event too: down, degraded or healthy. Its JSON has time, event and the fields of status.</source>
        <translation>使用 --expect 时，服务状态的变化也是事件：down、degraded 或 healthy。其 JSON 包含 time、event 以及 status 的字段。</translation>
    </message>
    <message>
        <source>Nothing was found, a confirmation was declined, the event of --until did not occur, wait timed out, status, doctor or probe reported a problem, or diff found a difference.</source>
        <translation>未找到任何内容，确认被拒绝，--until 的事件未发生，wait 超时，status、doctor 或 probe 报告了问题，或 diff 发现了差异。</translation>
    </message>
    <message>
        <source>Call the gRPC health service; only serving counts as reachable. Adds the JSON field grpc: serving, not-serving, no-health-service, no-answer or null.</source>
        <translation>调用 gRPC 健康检查服务；仅正在服务的实例视为可达。JSON 中增加 grpc 字段：serving、not-serving、no-health-service、no-answer 或 null。</translation>
    </message>
    <message>
        <source>Wait for N matching instances in traffic (default: 1).</source>
        <translation>等待 N 个匹配且接收流量的实例（默认：1）。</translation>
    </message>
    <message>
        <source>Also wait until no other instance is registered, even a drained one.</source>
        <translation>还要等到没有其他已注册的实例，包括已摘流的。</translation>
    </message>
    <message>
        <source>Wait until no matching instance is registered, even a drained one.</source>
        <translation>等到没有匹配的已注册实例，包括已摘流的。</translation>
    </message>
    <message>
        <source>Print a file for --expect that has today&apos;s services and counts.</source>
        <translation>输出供 --expect 使用的文件，包含当前的服务和实例数。</translation>
    </message>
    <message>
        <source>Apply the expected services in FILE (default: the saved connection&apos;s file). Covers all detected registries.</source>
        <translation>应用 FILE 中的预期服务（默认：已保存连接的文件）。涵盖所有检测到的注册中心。</translation>
    </message>
    <message>
        <source>Keep Prometheus metrics of all detected registries in FILE, for a textfile collector.</source>
        <translation>在 FILE 中持续更新所有检测到的注册中心的 Prometheus 指标，供 textfile 收集器使用。</translation>
    </message>
    <message>
        <source>Keep the instances in traffic of all detected registries in FILE, for Prometheus&apos;s file_sd.</source>
        <translation>在 FILE 中持续更新所有检测到的注册中心中接收流量的实例，供 Prometheus 的 file_sd 使用。</translation>
    </message>
    <message>
        <source>Print the rule and evidence of each verdict on stderr.</source>
        <translation>将每项判定的规则和依据输出到 stderr。</translation>
    </message>
    <message>
        <source>Instead of NAME: dismiss every question and note, but no alarm.</source>
        <translation>代替 NAME：忽略所有待确认项和备注，但不忽略告警。</translation>
    </message>
    <message>
        <source>Take back all dismissals of NAME.</source>
        <translation>撤销对 NAME 的所有忽略。</translation>
    </message>
    <message>
        <source>Select only instances that match the window&apos;s filter, such as version=2.1.0; may be repeated.</source>
        <translation>只选择与窗口筛选条件匹配的实例，例如 version=2.1.0；可重复指定。</translation>
    </message>
    <message>
        <source>Print a layout file.</source>
        <translation>输出布局文件。</translation>
    </message>
    <message>
        <source>Save a layout file with this name. With --yes, replace it.</source>
        <translation>以此名称保存布局文件。加上 --yes 则替换已有文件。</translation>
    </message>
    <message>
        <source>Let the layout join, edit and leave, in the form of the existing instances.</source>
        <translation>允许该布局按现有实例的格式注册、编辑和注销。</translation>
    </message>
    <message>
        <source>Replay all events that etcd still has. This can block its writes for seconds. history prints an estimate first, and on a terminal asks for confirmation. watch replays what it missed during an interruption.</source>
        <translation>重放 etcd 仍保留的所有事件。这可能阻塞其写入数秒。history 会先输出估算结果，并在终端上请求确认。watch 会重放中断期间错过的事件。</translation>
    </message>
    <message>
        <source>Store what is registered, so that the next run notices what has gone. The exit status is 3 if that fails.</source>
        <translation>保存已注册的内容，以便下次运行时发现消失的服务。保存失败时退出状态为 3。</translation>
    </message>
    <message>
        <source>Instead of its losses, accept the keys without a TTL that NAME has now. Other keys without a TTL are still reported.</source>
        <translation>不处理丢失记录，而是接受 NAME 当前没有 TTL 的键。其他没有 TTL 的键仍会被报告。</translation>
    </message>
    <message>
        <source>Select the instances with NAME, --url or both. Asks for confirmation unless --yes is given.
A key that was registered again meanwhile, or has another address, is not deleted. In v2, neither is one that has changed in more than the noise fields of its layout.
Whether a running instance re-registers depends on its framework. Keys with a TTL are watched for up to 5 s, and those that reappear are reported on stderr.</source>
        <translation>用 NAME、--url 或两者选择实例。除非指定 --yes，否则会请求确认。
期间被重新注册或地址已改变的键不会被删除。在 v2 中，除布局的噪声字段外还有其他变化的键也不会被删除。
运行中的实例是否会重新注册取决于其框架。带 TTL 的键会被监视最多 5 秒，重新出现的键会在 stderr 上报告。</translation>
    </message>
    <message>
        <source>With --field, changes every instance of NAME, or the one that --url selects. Otherwise opens the document of one instance in VISUAL or EDITOR. The key keeps its lease. If the value has changed meanwhile in more than the noise fields of its layout, that is a conflict.
A changed address moves a permanent entry: its other address fields and its key follow, and writtenKey is the new key. For an instance with a TTL, the change is refused if the key or another field would disagree.
Like weight, drain and undrain, it finds the service in any detected registry, shows the change and asks for confirmation. The exit status is 1 if an instance has gone, 2 if the change is refused, and 3 on a conflict.
JSON fields: layout, namespace, name, url, key, action, result, message, writtenKey, before and after.</source>
        <translation>使用 --field 时，修改 NAME 的每个实例，或 --url 选中的实例。否则在 VISUAL 或 EDITOR 中打开一个实例的文档。键保留其租约。如果值在此期间除布局的噪声字段外还有其他变化，则视为冲突。
修改地址会移动永久条目：其他地址字段和键会随之更改，writtenKey 是新的键。对于带 TTL 的实例，如果键或其他字段会不一致，则拒绝修改。
与 weight、drain 和 undrain 一样，它会在所有检测到的注册中心中查找服务，显示更改并请求确认。实例已消失时退出状态为 1，更改被拒绝时为 2，发生冲突时为 3。
JSON 字段：layout、namespace、name、url、key、action、result、message、writtenKey、before 和 after。</translation>
    </message>
    <message>
        <source>Host of the instance, HOST:PORT or a URL (default: this machine&apos;s address).</source>
        <translation>实例的主机、HOST:PORT 或 URL（默认：本机地址）。</translation>
    </message>
    <message>
        <source>Samples keys from across the cluster. With --json, prints the values to pass to --layout and --root.
--print and --save make a layout file for the inferred registry, or for the keys under PREFIX.
With PREFIX, you can correct the guess. A SOURCE is the number of a key segment, from 1, or the dotted path of a field, such as ports.tcp.0.</source>
        <translation>从整个集群中抽样键。使用 --json 时，输出可传给 --layout 和 --root 的值。
--print 和 --save 为推断的注册中心或 PREFIX 下的键生成布局文件。
给出 PREFIX 时可以修正推断结果。SOURCE 是键中某一段的序号（从 1 开始），或字段的点分路径，如 ports.tcp.0。</translation>
    </message>
    <message>
        <source>Read the service&apos;s name from this segment or field.</source>
        <translation>从此段或字段读取服务名称。</translation>
    </message>
    <message>
        <source>Read the host, HOST:PORT or URL from this segment or field.</source>
        <translation>从此段或字段读取主机、HOST:PORT 或 URL。</translation>
    </message>
    <message>
        <source>Read the port from this segment or field, or none.</source>
        <translation>从此段或字段读取端口；none 表示没有端口。</translation>
    </message>
    <message>
        <source>Also split the segments of a key at these characters.</source>
        <translation>另在这些字符处拆分键的各段。</translation>
    </message>
    <message>
        <source>Ignore changes of this field, such as a time stamp; may be repeated.</source>
        <translation>忽略此字段（如时间戳）的变化；可重复指定。</translation>
    </message>
    <message>
        <source>With --record, also leave the history in etcd, where windows, status and history find it. The exit status is 3 without v3 or the permission.</source>
        <translation>与 --record 一起使用，将历史同时保存到 etcd 中，供窗口、status 和 history 读取。没有 v3 或没有权限时，退出状态为 3。</translation>
    </message>
    <message>
        <source>With --where, drains the matching instances that allow it. NAME is optional beside an exact host, such as host=10.4.2.7. The exit status is 1 if nothing matches, and 3 if an instance stays in traffic or a registry can&apos;t be read.</source>
        <translation>使用 --where 时，为所有匹配且支持摘流的实例摘流。若给出确切的主机（例如 host=10.4.2.7），可省略 NAME。没有匹配项时退出状态为 1；有实例仍在接收流量或有注册中心无法读取时为 3。</translation>
    </message>
    <message>
        <source>Replace a permanent entry at the key. join also takes a running instance&apos;s key for good, instead of giving it back.</source>
        <translation>替换该键上的永久条目。join 还会永久占用正在运行的实例的键，而不再归还。</translation>
    </message>
    <message>
        <source>Fail if the key exists with a different document, even if it has a TTL.</source>
        <translation>键已存在且文档不同时失败，即使它有 TTL。</translation>
    </message>
    <message>
        <source>Show which keys would be created, replaced or skipped. The exit status is 3 if a skipped key has a different document.</source>
        <translation>显示哪些键会被创建、替换或跳过。如果被跳过的键的文档不同，退出状态为 3。</translation>
    </message>
    <message>
        <source>Also label the targets with this field, such as metadata.team, unless it is an object; may be repeated.</source>
        <translation>同时将此字段（如 metadata.team）用作目标的标签，对象除外；可重复指定。</translation>
    </message>
    <message>
        <source>Looks in the native registry, and then in the others.
Instances that are out of traffic are skipped. In the native layout, names that differ only in punctuation share a key prefix; an exact match of NAME is preferred.
--output url prints only the URL. With --layout all, the JSON object has the same fields as in list.</source>
        <translation>先在原生注册中心中查找，再查找其他注册中心。
不接收流量的实例会被跳过。在原生布局中，仅标点不同的名称共用一个键前缀；优先选择与 NAME 完全匹配的实例。
--output url 只输出 URL。使用 --layout all 时，JSON 对象的字段与 list 相同。</translation>
    </message>
    <message>
        <source>Prints one line per finding. No data is changed: write access is tested with writes that cannot succeed.
Examines all detected registries, unless a layout or a namespace is given.
The exit status is 0 if no problem is found, 1 if there are warnings or errors, and 3 if no node is reachable or a refused login leaves nothing to examine.</source>
        <translation>每条诊断结果输出一行。不会更改任何数据：写权限通过不可能成功的写入来测试。
除非指定了布局或命名空间，否则涵盖所有检测到的注册中心。
未发现问题时退出状态为 0，有警告或错误时为 1，没有可达节点、或因登录被拒而没有可检查的内容时为 3。</translation>
    </message>
    <message>
        <source>Covers all detected registries, unless a layout or a namespace is given. Prints one JSON object per instance, with its API, key, TTL in seconds and document, and its layout unless that is native. The v2 API does not report the original TTL, so the remaining TTL or the connection&apos;s is used, whichever is longer. Invalid values, and keys that are not UTF-8, are skipped and counted on stderr.
The exit status is 3 if the export may be incomplete or out of date, as without a leader.</source>
        <translation>除非指定了布局或命名空间，否则涵盖所有检测到的注册中心。每个实例输出一个 JSON 对象，包含 API、键、TTL（秒）和文档；非原生布局还包含布局。v2 API 不报告原始 TTL，因此取剩余 TTL 和连接的 TTL 中较长者。无效的值和非 UTF-8 的键会被跳过，其数量输出到 stderr。
导出可能不完整或已过时（例如没有 Leader）时，退出状态为 3。</translation>
    </message>
    <message>
        <source>Reads FILE (- for stdin) and runs until SIGINT or SIGTERM, then deregisters the instances. Permanent keys stay permanent. An existing key is skipped if it is permanent or on another client&apos;s lease, and is not deleted on exit.
FILE is the output of export, list --json, watch --json or etcdctl get -w json, and may be indented.
Each instance keeps its layout, unless --layout converts it to another. It also keeps its API if the cluster serves that, unless the connection names one.
If the connection has a namespace, all instances must be in or under it.</source>
        <translation>读取 FILE（- 表示 stdin）并持续运行，收到 SIGINT 或 SIGTERM 后注销实例。永久键保持永久。已存在的永久键或绑定在其他客户端租约上的键会被跳过，退出时也不会删除。
FILE 是 export、list --json、watch --json 或 etcdctl get -w json 的输出，可以带缩进。
每个实例保留其布局，除非用 --layout 转换为其他布局。若集群提供该实例原来的 API，且连接未指定 API，则也保留其 API。
若连接带有命名空间，所有实例都必须位于该命名空间或其下级。</translation>
    </message>
    <message>
        <source>Whether addresses and IDs count: include or ignore (default: both within one cluster and namespace; elsewhere only addresses, if the sides share most of them).</source>
        <translation>是否比较地址和 ID：include 或 ignore（默认：同一集群和命名空间内两者都比较；否则仅在两侧大部分地址相同时比较地址）。</translation>
    </message>
    <message>
        <source>Covers all detected registries, unless a layout or a namespace is given. A service is down if no instance is in traffic. It is degraded if it has lost instances, is restarting, has late or broken instances, or has fewer than expected. It is unknown if some leases could not be checked.
It finds earlier losses in the stored history and in etcd&apos;s past revisions, and stores nothing without --record. What they have in common, such as a host, is printed on stderr.
The exit status is 0 if all services are healthy. It is 1 if a service is not healthy, none is found, etcd has an alarm or the search for registries was incomplete, and 3 if the cluster can&apos;t be read.
JSON fields: layout, namespace, name, state, instances, late (including expiring), unchecked, broken, drained, versions (a count per version), root, expected, reasons (an array), confirmed (false if nothing shows that a change is a failure) and failed (the lost instances whose check or command failed).</source>
        <translation>除非指定了布局或命名空间，否则涵盖所有检测到的注册中心。没有实例接收流量的服务为 down。丢失实例、反复重启、有心跳延迟或损坏的实例，或实例少于预期的服务为 degraded。部分租约无法检查时为 unknown。
此命令从已保存的历史和 etcd 的历史修订版本中查找此前丢失的实例，不加 --record 时不保存任何内容。它们的共同点（例如主机）输出到 stderr。
所有服务都健康时退出状态为 0。有服务不健康、未找到服务、etcd 有告警或注册中心搜索不完整时为 1，无法读取集群时为 3。
JSON 字段：layout、namespace、name、state、instances、late（含 expiring）、unchecked、broken、drained、versions（各版本的数量）、root、expected、reasons（数组）、confirmed（没有证据表明变化是故障时为 false）和 failed（因检查或命令失败而丢失的实例数）。</translation>
    </message>
    <message>
        <source>--where selects as in drain, and the output is that of edit. The exit status is then 3 if an instance stays registered or reappears.</source>
        <translation>--where 的选择方式与 drain 相同，输出与 edit 相同。此时若有实例仍处于注册状态或重新出现，退出状态为 3。</translation>
    </message>
    <message>
        <source>Restores what drain changed, from this machine&apos;s record or else from etcd&apos;s earlier revisions. It also deletes a weight that has outlived its server. Output and exit statuses are those of edit.</source>
        <translation>根据本机的记录或 etcd 的较早修订版本，恢复 drain 所做的更改。它还会删除服务器移除后遗留的权重。输出和退出状态与 edit 相同。</translation>
    </message>
    <message>
        <source>--where selects as in drain. The exit status is then 3 if an instance stays drained, or may.</source>
        <translation>--where 的选择方式与 drain 相同。此时若有实例仍处于或可能仍处于摘流状态，退出状态为 3。</translation>
    </message>
    <message>
        <source>Finds the service in any detected registry, even if neither exists yet, and continues through a failover. Late instances do not count, and v2 and v3 are counted separately. Drained ones count only for --gone, or if --where has a term such as state:/alive|drained/. Without --for, there is no time limit; --for 0 checks once.
The exit status is 0 once the condition holds. At the time limit it is 1, or 3 if the cluster can&apos;t be read. It is 2 if NAME fits several services, or if --gone has seen only namesakes or may have misread NAME or the filter.
JSON fields, at every exit status: name, met, matching, others and message.</source>
        <translation>在所有检测到的注册中心中查找服务（即使二者尚不存在），故障转移期间也会继续等待。心跳延迟的实例不计入，v2 和 v3 分别计数。已摘流的实例只在使用 --gone，或 --where 含有 state:/alive|drained/ 之类的条件时才计入。不带 --for 时没有时间限制；--for 0 只检查一次。
条件满足时退出状态为 0。到达时限时为 1，无法读取集群时为 3。NAME 对应多个服务，或 --gone 只见到同名服务、可能误解了 NAME 或筛选条件时为 2。
JSON 字段（任何退出状态下都会输出）：name、met、matching、others 和 message。</translation>
    </message>
    <message>
        <source>Without COMMAND, registers the instance immediately and keeps it alive. On SIGINT or SIGTERM, deregisters it and exits. Gives up if the cluster confirms nothing for three seconds. While its key is a permanent entry, it waits.
With COMMAND, runs it with PORT, HOST and SERVICE_NAME in its environment. The instance is registered when COMMAND accepts connections on the port, and deregistered when COMMAND exits. The exit status is that of COMMAND. Registration problems are reported on stderr.
With a check, the instance is registered after each success, and deregistered after --check-failures. Without COMMAND, join is then a sidecar for the server on --port. A failed check and a crash of COMMAND count as a loss on every machine.
On SIGTERM, the instance is deregistered first. COMMAND receives SIGTERM after --wait, so that clients have time to stop using it, and SIGKILL after a further --slack. SIGINT skips --wait, and another signal cuts any wait short.
SCRIPT is short for -- node SCRIPT. It is a file, with or without its extension, or a package&apos;s folder.</source>
        <translation>不带 COMMAND 时，立即注册实例并保活。收到 SIGINT 或 SIGTERM 后注销实例并退出。如果集群三秒内没有任何确认，则放弃注销。其键为永久条目时会一直等待。
带 COMMAND 时，运行该命令，并在其环境中设置 PORT、HOST 和 SERVICE_NAME。COMMAND 在端口上接受连接后注册实例，COMMAND 退出时注销实例。退出状态即 COMMAND 的退出状态。注册问题会输出到 stderr。
带检查时，每次检查成功后注册实例，连续失败 --check-failures 次后注销。此时若不带 COMMAND，join 即为 --port 上服务器的 sidecar。检查失败和 COMMAND 崩溃在每台机器上都算作实例丢失。
收到 SIGTERM 时先注销实例。经过 --wait 后才向 COMMAND 发送 SIGTERM，让客户端有时间停止使用它；再经过 --slack 后发送 SIGKILL。SIGINT 会跳过 --wait，再次收到信号则提前结束任何等待。
SCRIPT 是 -- node SCRIPT 的简写。它可以是文件（可省略扩展名），也可以是软件包的文件夹。</translation>
    </message>
    <message>
        <source>check whether instances are reachable</source>
        <translation>检查实例是否可达</translation>
    </message>
    <message>
        <source>Opens a TCP connection to each instance, or requests --path, through the connection&apos;s proxy or tunnel. Checks 20 at a time, for up to 3 s each, without following redirects, sending credentials or verifying certificates. The exit status is 0 if all are reachable, else 1.
Without NAME or --url, covers every service, and skips the instances that are drained or have no TCP address.
JSON fields: layout, namespace, name, url, key, reachable, status, ms and message.</source>
        <translation>通过连接的代理或隧道，向每个实例建立 TCP 连接或请求 --path。每次并发检查 20 个，每个最多 3 秒，不跟随重定向，不发送凭据，也不验证证书。全部可达时退出状态为 0，否则为 1。
不带 NAME 或 --url 时涵盖所有服务，并跳过已摘流或没有 TCP 地址的实例。
JSON 字段：layout、namespace、name、url、key、reachable、status、ms 和 message。</translation>
    </message>
    <message>
        <source>Covers all detected registries, unless a layout or a namespace is given. Prints one line per event until SIGINT or SIGTERM. The event &quot;gone&quot; means that an instance either left or expired; --until accepts it for both.
With --until, the exit status is 0 if the event occurs, and 1 if --for or a signal ends the watch first. An instance that is already registered satisfies --until joined. Text output omits changes that the layout declares as noise.
JSON fields: time, event, namespace, name, url, key and document. A change adds before (the previous document), a returning instance adds awayMs (its absence in milliseconds), and another registry than the connection&apos;s adds layout. A change made from this machine adds action: edited, drained, restored or deregistered. An instance that left because of a failure adds failed: check or command.</source>
        <translation>除非指定了布局或命名空间，否则涵盖所有检测到的注册中心。每个事件输出一行，直到收到 SIGINT 或 SIGTERM。事件“gone”表示实例已注销或已过期；--until 将它视为两者皆可。
使用 --until 时，事件发生则退出状态为 0，若 --for 或信号先结束了监听则为 1。已注册的实例即满足 --until joined。文本输出会省略布局声明为噪声的变更。
JSON 字段：time、event、namespace、name、url、key 和 document。变更事件另有 before（之前的文档），重新出现的实例另有 awayMs（缺席的毫秒数），连接自身注册中心以外的实例另有 layout。从本机做出的更改会增加 action：edited、drained、restored 或 deregistered。因失败而注销的实例另有 failed：check 或 command。</translation>
    </message>
    <message>
        <source>With --targets, COMMAND runs after the first list and after each change of the file, one run at a time. A run that fails or takes over a minute is repeated. --for and --until wait for the last run, and the exit status is 3 if it fails.</source>
        <translation>使用 --targets 时，COMMAND 会在首次列出之后以及文件每次变化之后运行，同一时间只运行一个。失败或超过一分钟的运行会被重试。--for 和 --until 会等待最后一次运行，若其失败则退出状态为 3。</translation>
    </message>
    <message>
        <source>Delay between deregistering and sending SIGTERM to COMMAND, or the exit of a sidecar, in milliseconds or with a unit (default: 2000).</source>
        <translation>从注销到向 COMMAND 发送 SIGTERM（或 sidecar 退出）的延迟，单位为毫秒，也可带单位（默认：2000）。</translation>
    </message>
    <message>
        <source>Stay registered only while the server accepts TCP connections. The other --check options imply it.</source>
        <translation>仅在服务器接受 TCP 连接时保持注册。其他 --check 选项隐含此选项。</translation>
    </message>
    <message>
        <source>Check with an HTTP GET for PATH, which must get a status below 400.</source>
        <translation>用对 PATH 的 HTTP GET 检查，状态码必须小于 400。</translation>
    </message>
    <message>
        <source>Check with the gRPC health service, which must report SERVING.</source>
        <translation>用 gRPC 健康检查服务检查，必须返回 SERVING。</translation>
    </message>
    <message>
        <source>Check with a shell command, which gets HOST and PORT and must exit with 0.</source>
        <translation>用 shell 命令检查；该命令可读取 HOST 和 PORT，且必须以 0 退出。</translation>
    </message>
    <message>
        <source>Time between checks, and the limit for each, in seconds or with a unit (default: 2).</source>
        <translation>检查的间隔，也是每次检查的时限，单位为秒，也可带单位（默认：2）。</translation>
    </message>
    <message>
        <source>Deregister after N failed checks in a row (default: 3).</source>
        <translation>连续 N 次检查失败后注销（默认：3）。</translation>
    </message>
    <message>
        <source>Count an instance only once it has renewed its TTL. A key without a TTL never counts. After a restart with the wanted version, or three in a row before the wait, it must first run for two minutes.</source>
        <translation>实例续期 TTL 之后才计入。没有 TTL 的键始终不计入。若实例以目标版本重启过，或在等待开始前连续重启三次，则须先运行两分钟。</translation>
    </message>
    <message>
        <source>print past events or incidents</source>
        <translation>输出过去的事件或故障</translation>
    </message>
    <message>
        <source>First adds to the history what happened since the last recording, as far as etcd can replay it without a long delay to writes. Then prints one line per event, the oldest first, from all detected registries. Incidents, changes and gaps are reported on stderr. The exit status is 1 if there is no event.
JSON fields: those of watch, and revision. etcd stores no times, so time is null for an event that was not observed; earliest and latest then give its bounds, if known. Inside a gap, the revision of a departure is null too. An event that only the shared history has adds shared, and stripped if its document has only the allowed fields.
With --incidents, it prints the incidents and changes instead, and a calm period exits with 0. --output markdown prints the report of the window.
JSON fields: type (incident, change, or gap if etcd could not be observed), began, ended, lastHeartbeat, ongoing, confirmed, title, effect, text, background, cause, services and instances. A time that was not observed is null, and has bounds such as beganEarliest and beganLatest.</source>
        <translation>先在不长时间延迟 etcd 写入的限度内，把自上次记录以来的事件补入历史记录，然后按从旧到新的顺序，为所有检测到的注册中心的每个事件输出一行。故障、变更和缺口在 stderr 上报告。没有事件时退出状态为 1。
JSON 字段：watch 的各字段，以及 revision。etcd 不存储时间，因此未被观察到的事件的 time 为 null；若已知其范围，则由 earliest 和 latest 给出。在缺口之内，实例消失事件的 revision 也为 null。仅共享历史中才有的事件会增加 shared 字段；如果其文档只包含允许的字段，还会增加 stripped 字段。
使用 --incidents 时改为输出故障和变更，平静的时段以状态 0 退出。--output markdown 输出窗口中的报告。
JSON 字段：type（incident、change，无法观察 etcd 时为 gap）、began、ended、lastHeartbeat、ongoing、confirmed、title、effect、text、background、cause、services 和 instances。未被观察到的时间为 null，其范围由 beganEarliest 和 beganLatest 等字段给出。</translation>
    </message>
    <message>
        <source>Output format: table, json, jsonl (one value per line), names, or names0 (NUL-terminated; omits unprintable names). status also has prometheus, lookup has url, and history --incidents has markdown.</source>
        <translation>输出格式：table、json、jsonl（每行一个值）、names 或 names0（以 NUL 结尾；省略无法打印的名称）。status 还支持 prometheus，lookup 还支持 url，history --incidents 还支持 markdown。</translation>
    </message>
    <message>
        <source>Print the incidents and changes instead of the events.</source>
        <translation>输出故障和变更，而不是事件。</translation>
    </message>
    <message>
        <source>Ends the alarm for the instances that it has lost so far, here and in the window. Later losses count again. An absent service also loses its local minimum. Without --share, nothing is written to etcd. In NAME, * stands for any text. The exit status is 1 if there is nothing to dismiss.</source>
        <translation>结束该服务迄今丢失的实例所引起的告警，在此处和窗口中均生效。之后的丢失会重新计入。不在线的服务还会失去其本地最小值。不加 --share 时不会向 etcd 写入任何内容。NAME 中的 * 代表任意文本。如果没有可忽略的内容，退出状态为 1。</translation>
    </message>
    <message>
        <source>The choice applies to status, doctor and the window. Without --share, it is stored on this machine, and nothing is written to etcd. With --optional and --clear, * in NAME stands for any text, and also covers future services.</source>
        <translation>该选择适用于 status、doctor 和窗口。不加 --share 时保存在本机，不会向 etcd 写入任何内容。使用 --optional 和 --clear 时，NAME 中的 * 代表任意文本，也涵盖将来的服务。</translation>
    </message>
    <message>
        <source>Do this for everyone on the cluster, by a key in etcd that names you. The exit status is 3 without v3 or the permission.</source>
        <translation>通过 etcd 中一个写有你名字的键，对集群上的所有人生效。没有 v3 或权限时，退出状态为 3。</translation>
    </message>
    <message>
        <source>Register a test. On every machine its end is no outage, and it makes up for no lost instance. It never takes an existing key. In v2, other machines know that only with a shared history.</source>
        <translation>注册一个测试实例。在任何机器上，它的结束都不算故障，它也不能弥补丢失的实例。它绝不会占用已有的键。在 v2 中，其他机器只有通过共享历史才能得知这一点。</translation>
    </message>
    <message>
        <source>With --share, say why, in at most 200 characters.</source>
        <translation>与 --share 一起使用，说明原因，最多 200 个字符。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Commands</name>
    <message>
        <source>The document or name is too long to edit here. Save the document to a file and register it with etcd-registry join --doc.</source>
        <translation>文档或名称过长，无法在此编辑。请把文档保存为文件，并用 etcd-registry join --doc 注册。</translation>
    </message>
    <message>
        <source>Copy document</source>
        <translation>复制文档</translation>
    </message>
    <message>
        <source>This user has no write permission for %1. Request access, or select another registry.</source>
        <translation>此用户没有 %1 的写权限。请申请权限，或选择其他注册中心。</translation>
    </message>
    <message>
        <source>Deleted %1 of %2 keys on %3.</source>
        <translation>已删除 %3 上 %2 个键中的 %1 个。</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Pending deletions</source>
        <translation>待删除的键</translation>
    </message>
    <message>
        <source>Some keys are still waiting to be deleted on %1.</source>
        <translation>%1 上仍有键等待删除。</translation>
    </message>
    <message>
        <source>&amp;Delete them</source>
        <translation>删除这些键(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Keep them</source>
        <translation>保留这些键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Cannot copy this instance as a command: its value is not a JSON object, or its name is not a valid argument.</source>
        <translation>无法将此实例复制为命令：其值不是 JSON 对象，或其名称不是有效的参数。</translation>
    </message>
    <message>
        <source>Copy documents</source>
        <translation>复制文档</translation>
    </message>
    <message>
        <source>Copied. %1</source>
        <translation>已复制。%1</translation>
    </message>
    <message>
        <source>Open URL</source>
        <translation>打开 URL</translation>
    </message>
    <message>
        <source>Open the first %1 of %2 pages?</source>
        <translation>要打开 %2 个页面中的前 %1 个吗？</translation>
    </message>
    <message>
        <source>Open these %1 pages?</source>
        <translation>要打开这 %1 个页面吗？</translation>
    </message>
    <message>
        <source>Export instances</source>
        <translation>导出实例</translation>
    </message>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>TSV (*.tsv)</source>
        <translation>TSV (*.tsv)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Exported %1 to %2.</source>
        <translation>已将 %1导出到 %2。</translation>
    </message>
    <message>
        <source>Export &amp;again...</source>
        <translation>再次导出(&amp;A)...</translation>
    </message>
    <message>
        <source>Include the lost instances of degraded services</source>
        <translation>包含降级服务中已丢失的实例</translation>
    </message>
    <message>
        <source>%1 will leave %2 in 5 seconds.</source>
        <translation>%1 将在 5 秒后从 %2 注销。</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>&amp;Join</source>
        <translation>注册实例(&amp;J)</translation>
    </message>
    <message>
        <source>This replaces the existing registration, and can&apos;t be undone.</source>
        <translation>这会替换现有注册，且无法撤销。</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was changed.</source>
        <translation>已取消，未做任何更改。</translation>
    </message>
    <message>
        <source>Register %1 on %2?</source>
        <translation>要在 %2 上注册 %1 吗？</translation>
    </message>
    <message>
        <source>Register %1 and the following ports on %2?</source>
        <translation>要在 %2 上注册 %1 及其后续端口吗？</translation>
    </message>
    <message>
        <source>%1 could not leave. %2</source>
        <translation>%1无法注销。%2</translation>
    </message>
    <message>
        <source>Cannot copy a lost instance that only the shared history knows, because its other fields are not shared. Use the recorder&apos;s machine.</source>
        <translation>无法复制仅存在于共享历史中的已丢失实例，因为其他字段未共享。请在记录程序所在的机器上操作。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::CompareWindow</name>
    <message>
        <source>&amp;Ignore addresses and IDs</source>
        <translation>忽略地址和 ID(&amp;I)</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>比较</translation>
    </message>
    <message>
        <source>&amp;Swap</source>
        <translation>交换(&amp;S)</translation>
    </message>
    <message>
        <source>e.g. startedAt, metadata.zone</source>
        <translation>如 startedAt, metadata.zone</translation>
    </message>
    <message>
        <source>Ignore &amp;fields</source>
        <translation>忽略字段(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Refresh</source>
        <translation>刷新(&amp;R)</translation>
    </message>
    <message>
        <source>C&amp;opy as Markdown</source>
        <translation>复制为 Markdown(&amp;O)</translation>
    </message>
    <message>
        <source>Copied the comparison.</source>
        <translation>已复制比较结果。</translation>
    </message>
    <message>
        <source>&amp;Export...</source>
        <translation>导出(&amp;E)...</translation>
    </message>
    <message>
        <source>Export the comparison</source>
        <translation>导出比较结果</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Choose what to compare</source>
        <translation>选择要比较的内容</translation>
    </message>
    <message>
        <source>Comparing...</source>
        <translation>正在比较...</translation>
    </message>
    <message>
        <source>Nothing was compared</source>
        <translation>未进行比较</translation>
    </message>
    <message>
        <source>A side can&apos;t be read. The reason is shown under its source.</source>
        <translation>有一侧无法读取。原因显示在其来源下方。</translation>
    </message>
    <message>
        <source>No differences</source>
        <translation>没有差异</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>What is missing or out of date may differ.</source>
        <translation>缺失或过时的部分可能存在差异。</translation>
    </message>
    <message>
        <source>There is no comparison to export.</source>
        <translation>没有可导出的比较结果。</translation>
    </message>
    <message>
        <source>Exported to %1.</source>
        <translation>已导出到 %1。</translation>
    </message>
    <message>
        <source>Compared at %1.</source>
        <translation>比较时间：%1。</translation>
    </message>
    <message>
        <source>Save a sna&amp;pshot...</source>
        <translation>保存快照(&amp;P)...</translation>
    </message>
    <message>
        <source>Each side is an open cluster, now or earlier, or a snapshot file. Save a snapshot now, and compare with it later to see what has changed.</source>
        <translation>每一侧可以是已打开的集群（现在或更早的时刻），也可以是快照文件。现在保存快照，以后与它比较，即可看到发生了哪些变化。</translation>
    </message>
    <message>
        <source>Instances have joined or left since this comparison. Press Refresh.</source>
        <translation>此次比较之后有实例注册或注销。请按“刷新”。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Comparison</name>
    <message>
        <source>Fields in separate keys, such as Traefik&apos;s weights, are not compared with a file or a past moment.</source>
        <translation>位于单独键中的字段（如 Traefik 的权重）不会与文件或过去的时刻比较。</translation>
    </message>
    <message>
        <source>%1 has invalid values, which an export leaves out.</source>
        <translation>%1 含有无效的值，导出时会被略去。</translation>
    </message>
    <message>
        <source>The file has nothing of these registries: %1. Select one registry, or export with --layout all.</source>
        <translation>文件中没有这些注册中心的内容：%1。请选择一个注册中心，或用 --layout all 导出。</translation>
    </message>
    <message>
        <source>Nothing is registered in the namespace %1. Check its name.</source>
        <translation>命名空间 %1 中没有任何注册。请检查其名称。</translation>
    </message>
    <message>
        <source>only in A</source>
        <translation>仅在 A 中</translation>
    </message>
    <message>
        <source>only in B</source>
        <translation>仅在 B 中</translation>
    </message>
    <message>
        <source>count</source>
        <translation>数量</translation>
    </message>
    <message>
        <source>versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>fields</source>
        <translation>字段</translation>
    </message>
    <message>
        <source>instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>(absent)</source>
        <translation>（不存在）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>The comparison is incomplete. Services that differ in what could be read: %1 of %2.</source>
        <translation>比较不完整。在可读取的部分中有差异的服务：%1 / %2。</translation>
    </message>
    <message>
        <source>Services that differ: %1 of %2.</source>
        <translation>有差异的服务：%1 / %2。</translation>
    </message>
    <message>
        <source>No differences: both sides are empty.</source>
        <translation>没有差异：两侧都为空。</translation>
    </message>
    <message>
        <source>No differences. Services compared: %1.</source>
        <translation>没有差异。已比较的服务：%1 个。</translation>
    </message>
    <message>
        <source>Addresses and IDs are included.</source>
        <translation>已包含地址和 ID。</translation>
    </message>
    <message>
        <source>Addresses and IDs are ignored.</source>
        <translation>已忽略地址和 ID。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>standard input</source>
        <translation>标准输入</translation>
    </message>
    <message>
        <source>%1 contains no instances. Check that the export succeeded.</source>
        <translation>%1 不包含任何实例。请确认导出已成功。</translation>
    </message>
    <message>
        <source>The file is incomplete: etcdctl was run with --limit.</source>
        <translation>文件不完整：运行 etcdctl 时使用了 --limit。</translation>
    </message>
    <message>
        <source>Keys in %1 that are not instances of a known layout: %2.</source>
        <translation>%1 中不属于已知布局实例的键：%2 个。</translation>
    </message>
    <message>
        <source>Repeated keys in %1, of which the last counts: %2.</source>
        <translation>%1 中重复的键（以最后一个为准）：%2 个。</translation>
    </message>
    <message>
        <source>The registry %1 is hidden in this tab.</source>
        <translation>注册中心 %1 在此标签页中已隐藏。</translation>
    </message>
    <message>
        <source>The data may be out of date. %1</source>
        <translation>数据可能已过时。%1</translation>
    </message>
    <message>
        <source>No node has responded since %1.</source>
        <translation>自 %1 起没有节点响应。</translation>
    </message>
    <message>
        <source>The view is paused. Resume it to compare current data.</source>
        <translation>视图已暂停。恢复后才能比较当前数据。</translation>
    </message>
    <message>
        <source>The connection was closed.</source>
        <translation>连接已关闭。</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>The connection covers only the namespace %1.</source>
        <translation>该连接只涵盖命名空间 %1。</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>namespace %1</source>
        <translation>命名空间 %1</translation>
    </message>
    <message>
        <source>(instances)</source>
        <translation>（实例）</translation>
    </message>
    <message>
        <source>registered</source>
        <translation>已注册</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>No instance has the ignored field %1. Check its name.</source>
        <translation>没有实例包含要忽略的字段 %1。请检查字段名。</translation>
    </message>
    <message>
        <source>The file has nothing of these registries: %1. Select one registry, or use a file that has all of them.</source>
        <translation>文件中没有这些注册中心的内容：%1。请选择一个注册中心，或使用包含全部注册中心的文件。</translation>
    </message>
    <message>
        <source>The comparison is incomplete.</source>
        <translation>比较不完整。</translation>
    </message>
    <message>
        <source>Both sides are empty.</source>
        <translation>两侧均为空。</translation>
    </message>
    <message>
        <source>The only service is the same on both sides.</source>
        <translation>唯一的服务在两侧相同。</translation>
    </message>
    <message>
        <source>The only service differs.</source>
        <translation>唯一的服务存在差异。</translation>
    </message>
    <message>
        <source>All %L1 services are the same on both sides.</source>
        <translation>两侧的 %L1 个服务完全相同。</translation>
    </message>
    <message>
        <source>1 of %L1 services differs.</source>
        <translation>%L1 个服务中有 1 个存在差异。</translation>
    </message>
    <message>
        <source>%L1 of %L2 services differ.</source>
        <translation>%L2 个服务中有 %L1 个存在差异。</translation>
    </message>
    <message>
        <source>Addresses are included, because the sides share most of them. IDs are ignored.</source>
        <translation>两侧的大部分地址相同，因此比较地址。已忽略 ID。</translation>
    </message>
    <message>
        <source>%1 is an exported table, which has no documents to compare. Choose a JSON Lines snapshot, or the cluster at an earlier time.</source>
        <translation>%1 是导出的表格，其中没有可比较的文档。请选择 JSON Lines 快照，或该集群更早的时刻。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ComparisonView</name>
    <message>
        <source>The same in all</source>
        <translation>所有实例相同的部分</translation>
    </message>
    <message>
        <source>Only the first %L1 fields are listed.</source>
        <translation>仅列出前 %L1 个字段。</translation>
    </message>
    <message>
        <source>Addresses and IDs, which do not count: %1</source>
        <translation>不计入差异的地址和 ID：%1</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Comparing...</source>
        <translation>正在比较...</translation>
    </message>
    <message>
        <source>No field differs, apart from the address.</source>
        <translation>除地址外，没有字段不同。</translation>
    </message>
    <message>
        <source>1 field differs, apart from the address.</source>
        <translation>除地址外，有 1 个字段不同。</translation>
    </message>
    <message>
        <source>%L1 fields differ, apart from the address.</source>
        <translation>除地址外，有 %L1 个字段不同。</translation>
    </message>
    <message>
        <source>%L1 no longer registered</source>
        <translation>%L1 个已不在注册中心</translation>
    </message>
    <message>
        <source>Their state is unknown since %1.</source>
        <translation>自 %1 起，它们的状态未知。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ConfirmDialog</name>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Consequences</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>&amp;Type &quot;%1&quot; to confirm:</source>
        <translation>请输入“%1”以确认(&amp;T)：</translation>
    </message>
    <message>
        <source>Nothing was changed. Type &quot;%1&quot; exactly, or press Escape to cancel.</source>
        <translation>未做任何更改。请准确输入“%1”，或按 Esc 取消。</translation>
    </message>
    <message>
        <source>Cancelled. Nothing was changed.</source>
        <translation>已取消，未做任何更改。</translation>
    </message>
    <message>
        <source>Deta&amp;ils</source>
        <translation>详情(&amp;I)</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>In traffic</source>
        <translation>接收流量</translation>
    </message>
    <message>
        <source>Last instances</source>
        <translation>最后的实例</translation>
    </message>
    <message>
        <source>Last instance</source>
        <translation>最后一个实例</translation>
    </message>
    <message>
        <source>1 other instance is not shown in this view, and stays as it is.</source>
        <translation>另有 1 个实例未在此视图中显示，将保持不变。</translation>
    </message>
    <message>
        <source>%L1 other instances are not shown in this view, and stay as they are.</source>
        <translation>另有 %L1 个实例未在此视图中显示，将保持不变。</translation>
    </message>
    <message>
        <source>Must run: %L1</source>
        <translation>必须运行：%L1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ConnectionFacts</name>
    <message>
        <source>%1 / %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1, with a password</source>
        <translation>%1，有密码</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>discovered through %1</source>
        <translation>通过 %1 发现</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>none, the whole registry</source>
        <translation>无，整个注册中心</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>凭据</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>%1, key prefix %2</source>
        <translation>%1，键前缀 %2</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>4001 if omitted, then 2379</source>
        <translation>省略时先尝试 4001，再尝试 2379</translation>
    </message>
    <message>
        <source>Kubernetes</source>
        <translation>Kubernetes 集群</translation>
    </message>
    <message>
        <source>v2 and v3, as far as the cluster serves them</source>
        <translation>v2 和 v3，以集群提供的为准</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ConnectionForm</name>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1, password will be saved in the keychain</source>
        <translation>%1，密码将保存到钥匙串</translation>
    </message>
    <message>
        <source>%1, password will not be saved</source>
        <translation>%1，密码不会保存</translation>
    </message>
    <message>
        <source>%1, password in the keychain</source>
        <translation>%1，密码在钥匙串中</translation>
    </message>
    <message>
        <source>%1, no saved password</source>
        <translation>%1，未保存密码</translation>
    </message>
    <message>
        <source>No certificates</source>
        <translation>无证书</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>The system&apos;s CAs</source>
        <translation>系统 CA</translation>
    </message>
    <message>
        <source>Pinned certificate</source>
        <translation>固定证书</translation>
    </message>
    <message>
        <source>Proxy %1</source>
        <translation>代理 %1</translation>
    </message>
    <message>
        <source>SSH tunnel %1</source>
        <translation>SSH 隧道 %1</translation>
    </message>
    <message>
        <source>Kubernetes %1</source>
        <translation>Kubernetes %1</translation>
    </message>
    <message>
        <source>Direct</source>
        <translation>直连</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ConnectionString</name>
    <message>
        <source>The option cache is ignored: it is not a number.</source>
        <translation>选项 cache 已被忽略：它不是数字。</translation>
    </message>
    <message>
        <source>The option root needs a layout other than native, whose key prefix is always services/.</source>
        <translation>选项 root 需要 native 以外的布局；native 的键前缀固定为 services/。</translation>
    </message>
    <message>
        <source>Unknown option %1: use ca, cert and key for TLS.</source>
        <translation>未知选项 %1：TLS 请使用 ca、cert 和 key。</translation>
    </message>
    <message>
        <source>The unknown option %1 is ignored.</source>
        <translation>已忽略未知选项 %1。</translation>
    </message>
    <message>
        <source>The option %1 must be true or false.</source>
        <translation>选项 %1 必须是 true 或 false。</translation>
    </message>
    <message>
        <source>Unknown API %1: use auto, v2 or v3.</source>
        <translation>未知的 API %1：请使用 auto、v2 或 v3。</translation>
    </message>
    <message>
        <source>This program was built without gRPC: remove wire=grpc.</source>
        <translation>本程序构建时未包含 gRPC：请删除 wire=grpc。</translation>
    </message>
    <message>
        <source>Unknown wire %1: use auto, grpc or gateway.</source>
        <translation>未知的 wire 值 %1：请使用 auto、grpc 或 gateway。</translation>
    </message>
    <message>
        <source>The deadline must not be shorter than the timeout.</source>
        <translation>deadline 不能短于 timeout。</translation>
    </message>
    <message>
        <source>The heartbeat interval is reduced to half the ttl, %1 s.</source>
        <translation>心跳间隔已缩短为 ttl 的一半，即 %1 秒。</translation>
    </message>
    <message>
        <source>The option %1</source>
        <translation>选项 %1</translation>
    </message>
    <message>
        <source>The option %1 needs https: write https:// before the host, or remove the option.</source>
        <translation>选项 %1 需要 https：请在主机前写上 https://，或删除该选项。</translation>
    </message>
    <message>
        <source>The pin must be a SHA-256 fingerprint: 64 hexadecimal digits.</source>
        <translation>pin 必须是 SHA-256 指纹，即 64 位十六进制数字。</translation>
    </message>
    <message>
        <source>The options cert and key must be set together.</source>
        <translation>选项 cert 和 key 必须同时设置。</translation>
    </message>
    <message>
        <source>The proxy must be system, http://host:port or socks5://host:port, without credentials.</source>
        <translation>代理必须是 system、http://host:port 或 socks5://host:port，且不含凭据。</translation>
    </message>
    <message>
        <source>Use either a proxy or a tunnel, not both.</source>
        <translation>代理和隧道只能使用其一。</translation>
    </message>
    <message>
        <source>The tunnel must be an ssh destination, such as %1.</source>
        <translation>隧道必须是 ssh 目标，例如 %1。</translation>
    </message>
    <message>
        <source>A segment of the option %1 can&apos;t be &quot;.&quot; or &quot;..&quot;.</source>
        <translation>选项 %1 的路径段不能是“.”或“..”。</translation>
    </message>
    <message>
        <source>The option path needs the host of a reverse proxy, not discovery.</source>
        <translation>选项 path 需要反向代理的主机，不能用于自动发现。</translation>
    </message>
    <message>
        <source>The option namespace is for Unix sockets. Write the namespace after the hosts: host:2379/shop.</source>
        <translation>选项 namespace 仅用于 Unix 套接字。请把命名空间写在主机之后：host:2379/shop。</translation>
    </message>
    <message>
        <source>A Unix socket can&apos;t be reached through a proxy or a tunnel.</source>
        <translation>无法通过代理或隧道访问 Unix 套接字。</translation>
    </message>
    <message>
        <source>etcd API. The default, auto, uses v2 where the cluster serves it, unless the layout prefers v3.</source>
        <translation>etcd API。默认值 auto 在集群提供 v2 时使用 v2，除非布局优先使用 v3。</translation>
    </message>
    <message>
        <source>Transport for v3. The default, auto, prefers gRPC.</source>
        <translation>v3 的传输方式。默认值 auto 优先使用 gRPC。</translation>
    </message>
    <message>
        <source>Registry layout (default: native).</source>
        <translation>注册中心布局（默认：native）。</translation>
    </message>
    <message>
        <source>Key prefix of the registry (default: the layout&apos;s).</source>
        <translation>注册中心的键前缀（默认：布局的键前缀）。</translation>
    </message>
    <message>
        <source>Refuse all writes (default: false).</source>
        <translation>拒绝所有写入（默认：false）。</translation>
    </message>
    <message>
        <source>CA certificate, in PEM or DER format.</source>
        <translation>CA 证书，PEM 或 DER 格式。</translation>
    </message>
    <message>
        <source>Client certificate, in PEM, DER or PKCS#12 format.</source>
        <translation>客户端证书，PEM、DER 或 PKCS#12 格式。</translation>
    </message>
    <message>
        <source>Client key, unless it is in the file of cert.</source>
        <translation>客户端私钥；若已包含在 cert 的文件中则不需要。</translation>
    </message>
    <message>
        <source>TLS server name (default: the host).</source>
        <translation>TLS 服务器名称（默认：主机名）。</translation>
    </message>
    <message>
        <source>Fingerprint of a server certificate to trust without a CA.</source>
        <translation>不经 CA 而直接信任的服务器证书的指纹。</translation>
    </message>
    <message>
        <source>http://HOST:PORT, socks5://HOST:PORT, system or none (default).</source>
        <translation>http://HOST:PORT、socks5://HOST:PORT、system 或 none（默认）。</translation>
    </message>
    <message>
        <source>Connect through this ssh host.</source>
        <translation>通过此 ssh 主机连接。</translation>
    </message>
    <message>
        <source>URL path of etcd behind a reverse proxy.</source>
        <translation>反向代理之后的 etcd 的 URL 路径。</translation>
    </message>
    <message>
        <source>Namespace, after the path of a Unix socket.</source>
        <translation>命名空间，用在 Unix 套接字路径之后。</translation>
    </message>
    <message>
        <source>Time limit for one attempt on one node (default: 1000, adaptive).</source>
        <translation>在一个节点上单次尝试的时限（默认：1000，自适应）。</translation>
    </message>
    <message>
        <source>Time limit for an operation, including retries (default: 5000, adaptive).</source>
        <translation>一次操作的时限，含重试（默认：5000，自适应）。</translation>
    </message>
    <message>
        <source>TTL of new registrations (default: 10).</source>
        <translation>新注册的 TTL（默认：10）。</translation>
    </message>
    <message>
        <source>Heartbeat interval (default and maximum: half the TTL).</source>
        <translation>心跳间隔（默认值和最大值：TTL 的一半）。</translation>
    </message>
    <message>
        <source>No effect. Accepted for compatibility with the npm package.</source>
        <translation>无作用。仅为兼容 npm 包而接受。</translation>
    </message>
    <message>
        <source>The option readonly seems misspelt or misplaced, so the connection is read-only. Write ?readonly=true after the namespace, or &amp;readonly=true after another option.</source>
        <translation>选项 readonly 似乎拼写有误或位置不对，因此连接为只读。请在命名空间之后写 ?readonly=true，或在其他选项之后写 &amp;readonly=true。</translation>
    </message>
    <message>
        <source>Enter the address of a node, such as %1.</source>
        <translation>请输入节点地址，例如 %1。</translation>
    </message>
    <message>
        <source>The connection string contains a line break or another control character.</source>
        <translation>连接字符串含有换行符或其他控制字符。</translation>
    </message>
    <message>
        <source>Write %25 for a percent sign: % must be followed by two hexadecimal digits.</source>
        <translation>百分号请写成 %25：% 后面必须跟两位十六进制数字。</translation>
    </message>
    <message>
        <source>Unknown protocol %1: use http, https, unix or unixs.</source>
        <translation>未知协议 %1：请使用 http、https、unix 或 unixs。</translation>
    </message>
    <message>
        <source>In a user name or password, write / as %2F and ? as %3F. Write @ as %40, except directly before the host.</source>
        <translation>在用户名或密码中，/ 请写成 %2F，? 请写成 %3F。除紧挨主机之前的那个外，@ 请写成 %40。</translation>
    </message>
    <message>
        <source>Write the user only once, before the first host. In a password, write @ as %40 and a comma as %2C.</source>
        <translation>用户只写一次，放在第一个主机之前。在密码中，@ 请写成 %40，逗号请写成 %2C。</translation>
    </message>
    <message>
        <source>The user name is missing: write user:password@ before the host.</source>
        <translation>缺少用户名：请在主机前写上 user:password@。</translation>
    </message>
    <message>
        <source>%1 must be followed by one domain, without a port.</source>
        <translation>%1 之后必须是一个不带端口的域名。</translation>
    </message>
    <message>
        <source>A discovery address must be a single URL with a token, such as %1.</source>
        <translation>发现地址必须是带令牌的单个 URL，例如 %1。</translation>
    </message>
    <message>
        <source>%1:// must be followed by the path of a socket, such as %2.</source>
        <translation>%1:// 之后必须是套接字的路径，例如 %2。</translation>
    </message>
    <message>
        <source>All hosts must use the same protocol, http or https. Write it before the first host or before every host.</source>
        <translation>所有主机必须使用同一协议，http 或 https。请把协议写在第一个主机或每个主机之前。</translation>
    </message>
    <message>
        <source>Write the namespace only once, after the last host.</source>
        <translation>命名空间只写一次，放在最后一个主机之后。</translation>
    </message>
    <message>
        <source>Misplaced protocol: write it directly before a host, and separate hosts with commas.</source>
        <translation>协议位置不对：请把它紧挨着写在主机之前，并用逗号分隔主机。</translation>
    </message>
    <message>
        <source>Separate hosts with commas.</source>
        <translation>请用英文逗号分隔主机。</translation>
    </message>
    <message>
        <source>Write an IPv6 address in brackets, such as %1.</source>
        <translation>IPv6 地址请写在方括号中，例如 %1。</translation>
    </message>
    <message>
        <source>A host is missing: check the commas and slashes.</source>
        <translation>缺少主机：请检查逗号和斜杠。</translation>
    </message>
    <message>
        <source>%1 is not a valid host name or IP address.</source>
        <translation>%1 不是有效的主机名或 IP 地址。</translation>
    </message>
    <message>
        <source>The port of %1 must be a number from 1 to 65535.</source>
        <translation>%1 的端口必须是 1 到 65535 之间的数字。</translation>
    </message>
    <message>
        <source>A namespace segment can&apos;t be &quot;.&quot; or &quot;..&quot;.</source>
        <translation>命名空间的路径段不能是“.”或“..”。</translation>
    </message>
    <message>
        <source>The namespace looks like a host or a list of hosts. Hosts go before the first slash, separated by commas. If the namespace is correct, write it as /%1.</source>
        <translation>命名空间看起来像主机或主机列表。主机应写在第一个斜杠之前，以逗号分隔。若命名空间无误，请写成 /%1。</translation>
    </message>
    <message>
        <source>The namespace seems to contain an option. Write ? before the first option.</source>
        <translation>命名空间中似乎含有选项。请在第一个选项前写上问号 ?。</translation>
    </message>
    <message>
        <source>The prefix services/ is added automatically, so the namespace %1 selects keys under services/%1/.</source>
        <translation>前缀 services/ 会自动添加，因此命名空间 %1 选择的是 services/%1/ 下的键。</translation>
    </message>
    <message>
        <source>If that is not intended, omit the namespace.</source>
        <translation>若非本意，请省略命名空间。</translation>
    </message>
    <message>
        <source>If that is not intended, write /%1 after the hosts.</source>
        <translation>若非本意，请在主机之后写 /%1。</translation>
    </message>
    <message>
        <source>The connection string exceeds the limit of %1 characters.</source>
        <translation>连接字符串超过了 %1 个字符的上限。</translation>
    </message>
    <message>
        <source>The value of %1 contains a variable. Replace it with its value. In a shell command, put single quotes around a literal $.</source>
        <translation>%1 的值含有变量。请替换为实际值。在 shell 命令中，请用单引号括起字面的 $。</translation>
    </message>
    <message>
        <source>%1 contradicts an earlier setting in the text. Keep only one.</source>
        <translation>%1 与文本中前面的设置矛盾。请只保留一个。</translation>
    </message>
    <message>
        <source>The section %1 is not about etcd. Paste only the etcd settings.</source>
        <translation>%1 一节与 etcd 无关。请只粘贴 etcd 的设置。</translation>
    </message>
    <message>
        <source>The text has both hosts and a discovery domain. Keep only one.</source>
        <translation>文本中同时有主机和发现域名。请只保留一个。</translation>
    </message>
    <message>
        <source>The text names no hosts. Include a setting such as --endpoints, ETCDCTL_ENDPOINTS or hosts.</source>
        <translation>文本中没有主机。请包含 --endpoints、ETCDCTL_ENDPOINTS 或 hosts 之类的设置。</translation>
    </message>
    <message>
        <source>%1 is not supported, and may be meant to turn on TLS. Write https:// or http:// before the host.</source>
        <translation>不支持 %1，它可能是用来启用 TLS 的。请在主机前写上 https:// 或 http://。</translation>
    </message>
    <message>
        <source>These settings are ignored: %1.</source>
        <translation>以下设置已被忽略：%1。</translation>
    </message>
    <message>
        <source>The path after the hosts is used as a namespace. Remove it if it is the name of a service.</source>
        <translation>主机之后的路径被用作命名空间。若它是服务名，请将其删除。</translation>
    </message>
    <message>
        <source>Unexpected text after the hosts. Separate hosts with commas.</source>
        <translation>主机之后有多余的文本。请用逗号分隔主机。</translation>
    </message>
    <message>
        <source>Unexpected text after the value of %1. Quote a value that contains spaces.</source>
        <translation>%1 的值之后有多余的文本。含空格的值请加引号。</translation>
    </message>
    <message>
        <source>A closing quote is missing.</source>
        <translation>缺少右引号。</translation>
    </message>
    <message>
        <source>Unknown option %1: use kubecontext, kubenamespace and kubetarget.</source>
        <translation>未知选项 %1：请使用 kubecontext、kubenamespace 和 kubetarget。</translation>
    </message>
    <message>
        <source>Set kubecontext to a context in your kubeconfig. It can&apos;t begin with - or contain =.</source>
        <translation>请将 kubecontext 设为 kubeconfig 中的上下文，不能以 - 开头或包含 =。</translation>
    </message>
    <message>
        <source>Set kubenamespace to a Kubernetes namespace, such as default.</source>
        <translation>请将 kubenamespace 设为 Kubernetes 命名空间，例如 default。</translation>
    </message>
    <message>
        <source>Set kubetarget to a service or pod, such as svc/etcd or pod/etcd-0.</source>
        <translation>请将 kubetarget 设为 Service 或 Pod，例如 svc/etcd 或 pod/etcd-0。</translation>
    </message>
    <message>
        <source>With Kubernetes, write one host, such as etcd:2379, and no proxy, tunnel or refresh.</source>
        <translation>使用 Kubernetes 时只能填写一个主机（例如 etcd:2379），且不能使用 proxy、tunnel 或 refresh。</translation>
    </message>
    <message>
        <source>Connect through kubectl port-forward, in this context.</source>
        <translation>在此上下文中通过 kubectl port-forward 连接。</translation>
    </message>
    <message>
        <source>Kubernetes namespace. Required with kubecontext.</source>
        <translation>Kubernetes 命名空间。使用 kubecontext 时必填。</translation>
    </message>
    <message>
        <source>svc/NAME or pod/NAME. Required with kubecontext.</source>
        <translation>svc/NAME 或 pod/NAME。使用 kubecontext 时必填。</translation>
    </message>
    <message>
        <source>Use all members of the cluster, or only the named hosts. By default, other members are used while no named host works.</source>
        <translation>使用集群的所有成员，或只使用指定的主机。默认仅在指定的主机都不可用时使用其他成员。</translation>
    </message>
    <message>
        <source>The option history is ignored: use shared or local.</source>
        <translation>选项 history 已被忽略：请使用 shared 或 local。</translation>
    </message>
    <message>
        <source>Read the history that a recorder shares in etcd (default), or only this machine&apos;s.</source>
        <translation>读取记录程序在 etcd 中共享的历史（默认），或只读取本机的历史。</translation>
    </message>
    <message>
        <source>Unknown option %1: for TLS, write https:// before the host. Otherwise remove the option.</source>
        <translation>未知选项 %1：要使用 TLS，请在主机前写 https://；否则请删除此选项。</translation>
    </message>
    <message>
        <source>Unknown option %1: to use only https nodes, set ca or servername. Otherwise remove the option.</source>
        <translation>未知选项 %1：要只使用 https 节点，请设置 ca 或 servername；否则请删除此选项。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ConnectionTest</name>
    <message>
        <source>DNS lookup</source>
        <translation>DNS 解析</translation>
    </message>
    <message>
        <source>TCP connect</source>
        <translation>TCP 连接</translation>
    </message>
    <message>
        <source>TLS handshake</source>
        <translation>TLS 握手</translation>
    </message>
    <message>
        <source>etcd version and API</source>
        <translation>etcd 版本和 API</translation>
    </message>
    <message>
        <source>Cluster ID</source>
        <translation>集群 ID</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Read access</source>
        <translation>读权限</translation>
    </message>
    <message>
        <source>Watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>Write access</source>
        <translation>写权限</translation>
    </message>
    <message>
        <source>etcd %1, %2</source>
        <translation>etcd %1，%2</translation>
    </message>
    <message>
        <source>not reported</source>
        <translation>未报告</translation>
    </message>
    <message>
        <source>not checked: the connection is read-only</source>
        <translation>未检查：连接为只读</translation>
    </message>
    <message>
        <source>not needed for a Unix socket</source>
        <translation>Unix 套接字不需要</translation>
    </message>
    <message>
        <source>resolved by the proxy</source>
        <translation>由代理解析</translation>
    </message>
    <message>
        <source>1 instance</source>
        <translation>1 个实例</translation>
    </message>
    <message>
        <source>%1 instances</source>
        <translation>%1 个实例</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 under %2</source>
        <translation>%2 下有 %1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1; detected: %2</source>
        <translation>%1；检测到：%2</translation>
    </message>
    <message>
        <source>%1 of %2 available</source>
        <translation>%2 个中有 %1 个可用</translation>
    </message>
    <message>
        <source>not needed with kubectl</source>
        <translation>使用 kubectl 时无需解析</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>etcd %1</source>
        <translation>etcd %1</translation>
    </message>
    <message>
        <source>%1 of %2 nodes available</source>
        <translation>%2 个节点中有 %1 个可用</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::CopyFormat</name>
    <message>
        <source>curl, v2 API</source>
        <translation>curl，v2 API</translation>
    </message>
    <message>
        <source>curl, v3 API</source>
        <translation>curl，v3 API</translation>
    </message>
    <message>
        <source>etcdctl</source>
        <translation>etcdctl</translation>
    </message>
    <message>
        <source>JavaScript</source>
        <translation>JavaScript</translation>
    </message>
    <message>
        <source>etcd-registry</source>
        <translation>etcd-registry</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Database</name>
    <message>
        <source>The history is not available, because Qt&apos;s SQLite driver is missing. Install it (Debian: libqt6sql6-sqlite).</source>
        <translation>缺少 Qt 的 SQLite 驱动，历史记录不可用。请安装该驱动（Debian：libqt6sql6-sqlite）。</translation>
    </message>
    <message>
        <source>The history in %1 is damaged (%2) and was left as it is. Move the file away to start a new history.</source>
        <translation>%1 中的历史记录已损坏（%2），文件保持原样。移走该文件即可开始新的历史记录。</translation>
    </message>
    <message>
        <source>The history in %1 is locked by another program. Close that program.</source>
        <translation>%1 中的历史记录被其他程序锁定。请关闭该程序。</translation>
    </message>
    <message>
        <source>The history in %1 can&apos;t be used: %2. Check the free disk space and the permissions.</source>
        <translation>无法使用 %1 中的历史记录：%2。请检查可用磁盘空间和权限。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoCast</name>
    <message>
        <source>No instance of %1 is available. Reset the demo first.</source>
        <translation>%1 没有可用的实例。请先重置演示。</translation>
    </message>
    <message>
        <source>This simulation is already running. Reset the demo to start it again.</source>
        <translation>此模拟已在运行。重置演示后可再次启动。</translation>
    </message>
    <message>
        <source>etcd rejected the write. Check the Nodes page.</source>
        <translation>etcd 拒绝了写入。请查看“节点”页。</translation>
    </message>
    <message>
        <source>Some services could not be restored. Try again.</source>
        <translation>部分服务未能恢复。请重试。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoChoice</name>
    <message>
        <source>Node count and API of the demo session</source>
        <translation>演示会话的节点数和 API</translation>
    </message>
    <message>
        <source>&amp;Three nodes</source>
        <translation>三个节点(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;One node</source>
        <translation>一个节点(&amp;O)</translation>
    </message>
    <message>
        <source>v2 API if &amp;supported, otherwise v3</source>
        <translation>支持时使用 v2 API，否则使用 v3(&amp;S)</translation>
    </message>
    <message>
        <source>v&amp;2 API</source>
        <translation>v&amp;2 API</translation>
    </message>
    <message>
        <source>v&amp;3 API</source>
        <translation>v&amp;3 API</translation>
    </message>
    <message>
        <source>&amp;Another etcd...</source>
        <translation>其他 etcd(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;1 node</source>
        <translation>&amp;1 个节点</translation>
    </message>
    <message>
        <source>&amp;3 nodes</source>
        <translation>&amp;3 个节点</translation>
    </message>
    <message>
        <source>%1, v2 API</source>
        <translation>%1，v2 API</translation>
    </message>
    <message>
        <source>%1, v3 API</source>
        <translation>%1，v3 API</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoCluster</name>
    <message>
        <source>This etcd version has no v2 API. Select v3 for the demo session.</source>
        <translation>此 etcd 版本没有 v2 API。请为演示会话选择 v3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoEffect</name>
    <message>
        <source>Graceful shutdown</source>
        <translation>优雅下线</translation>
    </message>
    <message>
        <source>An instance of cart deregisters immediately, without becoming late.</source>
        <translation>cart 的一个实例立即注销，不会出现心跳延迟。</translation>
    </message>
    <message>
        <source>Scale to 20</source>
        <translation>扩容到 20 个</translation>
    </message>
    <message>
        <source>Roll out a version</source>
        <translation>滚动发布新版本</translation>
    </message>
    <message>
        <source>The journal shows the instances of orders updating to 2.15.0, one per second.</source>
        <translation>事件日志显示 orders 的实例以每秒一个的速度更新到 2.15.0。</translation>
    </message>
    <message>
        <source>Delete a live key</source>
        <translation>删除存活的键</translation>
    </message>
    <message>
        <source>An instance of auth is deleted, and its owner re-registers it a few seconds later.</source>
        <translation>auth 的一个实例被删除，几秒后其注册方将它重新注册。</translation>
    </message>
    <message>
        <source>Kill a node</source>
        <translation>终止一个节点</translation>
    </message>
    <message>
        <source>The Nodes page shows one node as unreachable. All services stay alive.</source>
        <translation>“节点”页显示一个节点不可达。所有服务保持存活。</translation>
    </message>
    <message>
        <source>Hang a node</source>
        <translation>挂起一个节点</translation>
    </message>
    <message>
        <source>On the Nodes page, one node accepts connections but never responds. All services stay alive.</source>
        <translation>在“节点”页上，一个节点接受连接但从不响应。所有服务保持存活。</translation>
    </message>
    <message>
        <source>Restart the nodes</source>
        <translation>重启节点</translation>
    </message>
    <message>
        <source>Kill the leader</source>
        <translation>终止 Leader</translation>
    </message>
    <message>
        <source>The Nodes page shows a new leader after about a second. All services stay alive.</source>
        <translation>约一秒后，“节点”页显示新的 Leader。所有服务保持存活。</translation>
    </message>
    <message>
        <source>Break quorum</source>
        <translation>破坏法定人数</translation>
    </message>
    <message>
        <source>A banner reports that quorum is lost: instances cannot join, leave or expire.</source>
        <translation>横幅提示已失去法定人数：实例无法注册、注销或过期。</translation>
    </message>
    <message>
        <source>Exceed storage quota</source>
        <translation>超出存储配额</translation>
    </message>
    <message>
        <source>The Nodes page shows a NOSPACE alarm on each node. The v2 API is not affected.</source>
        <translation>“节点”页显示每个节点都有 NOSPACE 告警。v2 API 不受影响。</translation>
    </message>
    <message>
        <source>A banner reports that the storage quota is exceeded: new instances cannot join, and existing ones stay alive.</source>
        <translation>横幅提示已超出存储配额：新实例无法注册，现有实例保持存活。</translation>
    </message>
    <message>
        <source>Kill a host</source>
        <translation>终止一台主机</translation>
    </message>
    <message>
        <source>Everything on 127.0.2.12 expires within 10 s. The line above the table names the host as the cause.</source>
        <translation>127.0.2.12 上的所有实例在 10 秒内过期。表格上方会指出原因是该主机。</translation>
    </message>
    <message>
        <source>Crash loop</source>
        <translation>崩溃循环</translation>
    </message>
    <message>
        <source>Crash an instance</source>
        <translation>使一个实例崩溃</translation>
    </message>
    <message>
        <source>Write bad entries</source>
        <translation>写入异常条目</translation>
    </message>
    <message>
        <source>On the Nodes page, killed and hung nodes become healthy again, which restores quorum.</source>
        <translation>在节点页面，被终止和挂起的节点恢复健康，法定人数随之恢复。</translation>
    </message>
    <message>
        <source>An instance of payments becomes late, then expiring, and expires after 10 s.</source>
        <translation>payments 的一个实例先心跳延迟，再变为即将过期，10 秒后过期。</translation>
    </message>
    <message>
        <source>The catalog service grows to 20 instances.</source>
        <translation>catalog 服务增加到 20 个实例。</translation>
    </message>
    <message>
        <source>In shop, promotions has no TTL, and search has a broken document.</source>
        <translation>在 shop 中，promotions 没有 TTL，search 有损坏的文档。</translation>
    </message>
    <message>
        <source>A new instance of gateway keeps crashing. After about 15 s, the service is reported as restarting.</source>
        <translation>gateway 的一个新实例不断崩溃。约 15 秒后，该服务会被报告为反复重启。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoFaults</name>
    <message>
        <source>Losing another node would break quorum. Restart the nodes first.</source>
        <translation>再失去一个节点就会破坏法定人数。请先重启节点。</translation>
    </message>
    <message>
        <source>The cluster currently has no leader. Try again.</source>
        <translation>集群当前没有 Leader。请重试。</translation>
    </message>
    <message>
        <source>All nodes are already running.</source>
        <translation>所有节点都已在运行。</translation>
    </message>
    <message>
        <source>etcd rejects writes: its storage quota is exceeded, or it has no leader.</source>
        <translation>etcd 拒绝写入：已超出存储配额，或没有 Leader。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoPanel</name>
    <message>
        <source>Rese&amp;t demo</source>
        <translation>重置演示(&amp;T)</translation>
    </message>
    <message>
        <source>Demo simulations</source>
        <translation>演示模拟</translation>
    </message>
    <message>
        <source>Simulate</source>
        <translation>模拟</translation>
    </message>
    <message>
        <source>Hide the demo panel</source>
        <translation>隐藏演示面板</translation>
    </message>
    <message>
        <source>Hide this panel. Reopen it from the View menu.</source>
        <translation>隐藏此面板。可从“视图”菜单重新打开。</translation>
    </message>
    <message>
        <source>%1 of %2 nodes reachable. %3 instances, initially %4.</source>
        <translation>%2 个节点中有 %1 个可达。现有 %3 个实例，初始为 %4 个。</translation>
    </message>
    <message>
        <source>The demo has been reset.</source>
        <translation>演示已重置。</translation>
    </message>
    <message>
        <source>Press a button to simulate an incident.</source>
        <translation>点击按钮以模拟故障。</translation>
    </message>
    <message>
        <source>Restore all nodes and sample services.</source>
        <translation>恢复所有节点和示例服务。</translation>
    </message>
    <message>
        <source>Guided tour</source>
        <translation>功能导览</translation>
    </message>
    <message>
        <source>effect observed</source>
        <translation>已观察到效果</translation>
    </message>
    <message>
        <source>waiting for the effect</source>
        <translation>正在等待效果</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DemoSession</name>
    <message>
        <source>Starting an etcd node on this computer...</source>
        <translation>正在本机启动一个 etcd 节点...</translation>
    </message>
    <message numerus="yes">
        <source>Starting %n etcd nodes on this computer...</source>
        <translation>
            <numerusform>正在本机启动 %n 个 etcd 节点...</numerusform>
        </translation>
    </message>
    <message>
        <source>Registering the sample services...</source>
        <translation>正在注册示例服务...</translation>
    </message>
    <message>
        <source>The demo&apos;s etcd has exited. Start the demo again.</source>
        <translation>演示用的 etcd 已退出。请重新启动演示。</translation>
    </message>
    <message>
        <source>A demo node exited unexpectedly. Restart the nodes to restore it.</source>
        <translation>一个演示节点意外退出。重启节点即可恢复。</translation>
    </message>
    <message>
        <source>The demo session is being prepared. Try again in a moment.</source>
        <translation>正在准备演示会话。请稍后重试。</translation>
    </message>
    <message>
        <source>No instance of checkout is available. Reset the demo first.</source>
        <translation>checkout 没有可用的实例。请先重置演示。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DescribedLayout</name>
    <message>
        <source>A service name is required.</source>
        <translation>必须提供服务名。</translation>
    </message>
    <message>
        <source>%1 has no namespaces.</source>
        <translation>%1 没有命名空间。</translation>
    </message>
    <message>
        <source>Invalid key for %1: %2. Use a valid DNS name.</source>
        <translation>对 %1 无效的键：%2。请使用有效的 DNS 名称。</translation>
    </message>
    <message>
        <source>Invalid key for %1: %2. Check the name, and set a port.</source>
        <translation>对 %1 无效的键：%2。请检查名称并设置端口。</translation>
    </message>
    <message>
        <source>Clients of %1 need a namespace with as many segments as %2.</source>
        <translation>%1 的客户端要求命名空间的段数与 %2 相同。</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>字符串</translation>
    </message>
    <message>
        <source>a number</source>
        <translation>数字</translation>
    </message>
    <message>
        <source>an integer</source>
        <translation>整数</translation>
    </message>
    <message>
        <source>an integer from 0 to 4294967295</source>
        <translation>0 到 4294967295 之间的整数</translation>
    </message>
    <message>
        <source>an IP address or a DNS name</source>
        <translation>IP 地址或 DNS 名称</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true 或 false</translation>
    </message>
    <message>
        <source>an array</source>
        <translation>数组</translation>
    </message>
    <message>
        <source>an array of strings</source>
        <translation>字符串数组</translation>
    </message>
    <message>
        <source>an object with string values</source>
        <translation>值为字符串的对象</translation>
    </message>
    <message>
        <source>an object</source>
        <translation>对象</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DetailsPanel</name>
    <message>
        <source>Close the details</source>
        <translation>关闭详情</translation>
    </message>
    <message>
        <source>Document</source>
        <translation>文档</translation>
    </message>
    <message>
        <source>Properties</source>
        <translation>属性</translation>
    </message>
    <message>
        <source>No document.</source>
        <translation>没有文档。</translation>
    </message>
    <message>
        <source>Last value not recorded.</source>
        <translation>未记录最后的值。</translation>
    </message>
    <message>
        <source>Showing last known value.</source>
        <translation>显示的是最后已知的值。</translation>
    </message>
    <message>
        <source>Resume heartbeat</source>
        <translation>恢复心跳</translation>
    </message>
    <message>
        <source>Pause heartbeat</source>
        <translation>暂停心跳</translation>
    </message>
    <message>
        <source>Resume sending heartbeats</source>
        <translation>恢复发送心跳</translation>
    </message>
    <message>
        <source>Let the instance expire, as if it had crashed</source>
        <translation>让实例过期，如同已崩溃</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy the document</source>
        <translation>复制文档</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Copy key</source>
        <translation>复制键</translation>
    </message>
    <message>
        <source>Copy URL</source>
        <translation>复制 URL</translation>
    </message>
    <message>
        <source>It is no longer registered.</source>
        <translation>该实例已不再注册。</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Paused, expired. Resume the heartbeat to register it again.</source>
        <translation>已暂停，已过期。恢复心跳即可重新注册。</translation>
    </message>
    <message>
        <source>yours</source>
        <translation>你的</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Search the document</source>
        <translation>在文档中查找</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>instances of a service</comment>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>test</source>
        <translation>测试</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Detection</name>
    <message>
        <source>%1: %2 key, not shown</source>
        <translation>%1：%2 个键，未显示</translation>
    </message>
    <message>
        <source>%1: %2 keys, not shown</source>
        <translation>%1：%2 个键，未显示</translation>
    </message>
    <message>
        <source>Only keys you have permission to read were searched</source>
        <translation>仅搜索了你有权读取的键</translation>
    </message>
    <message>
        <source>Not all keys were searched</source>
        <translation>未搜索全部键</translation>
    </message>
    <message>
        <source>Only keys you have permission to read are shown</source>
        <translation>仅显示你有权读取的键</translation>
    </message>
    <message>
        <source>%1. Run etcd-registry doctor for details.</source>
        <translation>%1。运行 etcd-registry doctor 查看详情。</translation>
    </message>
    <message>
        <source>Keys under %1 were not recognised. If they are services, use Show as services in the window, or etcd-registry detect PREFIX --save NAME.</source>
        <translation>未能识别 %1 下的键。如果它们是服务，请在窗口中使用“显示为服务”，或运行 etcd-registry detect PREFIX --save NAME。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1: not recognised</source>
        <translation>%1：未识别</translation>
    </message>
    <message>
        <source>More prefixes are not recognised</source>
        <translation>还有更多前缀未识别</translation>
    </message>
    <message>
        <source>%1. Look at its keys in the Keys view.</source>
        <translation>%1。请在“键”视图中查看其键。</translation>
    </message>
    <message>
        <source>Keys under %1 were not recognised. If they are services, use Show as services in the Keys view.</source>
        <translation>无法识别 %1 下的键。如果它们是服务，请在“键”视图中使用“显示为服务”。</translation>
    </message>
    <message>
        <source>There are too many home-made registries to infer them all</source>
        <translation>自定义注册中心过多，无法全部推断</translation>
    </message>
    <message>
        <source>The v3 store was not read. %1</source>
        <translation>未读取 v3 存储。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DetectionV2</name>
    <message>
        <source>%1 in the v2 store</source>
        <translation>v2 存储中的 %1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Diagnosis</name>
    <message>
        <source>The TLS handshake succeeds.</source>
        <translation>TLS 握手成功。</translation>
    </message>
    <message>
        <source>TLS is not in use.</source>
        <translation>未使用 TLS。</translation>
    </message>
    <message>
        <source>The member list matches the endpoints.</source>
        <translation>成员列表与端点一致。</translation>
    </message>
    <message>
        <source>The member list could not be checked: %1.</source>
        <translation>无法检查成员列表：%1。</translation>
    </message>
    <message>
        <source>All nodes run the same etcd version.</source>
        <translation>所有节点运行相同的 etcd 版本。</translation>
    </message>
    <message>
        <source>The node clocks match the local clock.</source>
        <translation>节点时钟与本地时钟一致。</translation>
    </message>
    <message>
        <source>The cluster has a leader.</source>
        <translation>集群有 Leader。</translation>
    </message>
    <message>
        <source>No alarms are active.</source>
        <translation>没有活动的告警。</translation>
    </message>
    <message>
        <source>Read access is granted.</source>
        <translation>具有读权限。</translation>
    </message>
    <message>
        <source>Cannot read the registry: %1.</source>
        <translation>无法读取注册中心：%1。</translation>
    </message>
    <message>
        <source>Write access was not checked: the connection is read-only.</source>
        <translation>未检查写权限：连接为只读。</translation>
    </message>
    <message>
        <source>Write access is unknown: this layout has no key prefix, and the user cannot write to all keys.</source>
        <translation>写权限未知：此布局没有键前缀，且该用户不能写入所有键。</translation>
    </message>
    <message>
        <source>Write access is granted.</source>
        <translation>具有写权限。</translation>
    </message>
    <message>
        <source>Cannot write to the registry: %1.</source>
        <translation>无法写入注册中心：%1。</translation>
    </message>
    <message>
        <source>Watching the registry works.</source>
        <translation>可以正常监听注册中心。</translation>
    </message>
    <message>
        <source>Cannot watch the registry: %1.</source>
        <translation>无法监听注册中心：%1。</translation>
    </message>
    <message>
        <source>Add user:password@ before the host.</source>
        <translation>请在主机前加上 user:password@。</translation>
    </message>
    <message>
        <source>Request permission for all keys: this layout has no key prefix.</source>
        <translation>请申请所有键的权限：此布局没有键前缀。</translation>
    </message>
    <message>
        <source>Request permission for %1.</source>
        <translation>请申请 %1 的权限。</translation>
    </message>
    <message>
        <source>Check the user name, the password and the user&apos;s permission for %1.</source>
        <translation>请检查用户名、密码以及该用户对 %1 的权限。</translation>
    </message>
    <message>
        <source>v2 and v3 have separate keyspaces. Registrations in the one in use (%1): %2; in the other: %3.</source>
        <translation>v2 和 v3 的键空间相互独立。正在使用的键空间（%1）中有 %2 个注册，另一个中有 %3 个。</translation>
    </message>
    <message>
        <source>Configure all clients for the same API: api=v2 or api=v3.</source>
        <translation>请为所有客户端配置相同的 API：api=v2 或 api=v3。</translation>
    </message>
    <message>
        <source>%1 is in use.</source>
        <translation>正在使用 %1。</translation>
    </message>
    <message>
        <source>v2 is in use, as set in the connection string.</source>
        <translation>正在使用 v2，由连接字符串指定。</translation>
    </message>
    <message>
        <source>v3 is in use, as set in the connection string.</source>
        <translation>正在使用 v3，由连接字符串指定。</translation>
    </message>
    <message>
        <source>v2 is in use, because the cluster serves it.</source>
        <translation>正在使用 v2，因为集群提供该 API。</translation>
    </message>
    <message>
        <source>v3 is in use, because the cluster does not serve v2.</source>
        <translation>正在使用 v3，因为集群不提供 v2。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>No sign of a mistyped namespace.</source>
        <translation>没有命名空间写错的迹象。</translation>
    </message>
    <message>
        <source>Other namespaces could not be checked: %1.</source>
        <translation>无法检查其他命名空间：%1。</translation>
    </message>
    <message>
        <source>Keys without a TTL are normal in this registry.</source>
        <translation>在此注册中心里，键没有 TTL 是正常的。</translation>
    </message>
    <message>
        <source>All instances have a TTL.</source>
        <translation>所有实例都有 TTL。</translation>
    </message>
    <message>
        <source>All documents are valid.</source>
        <translation>所有文档均有效。</translation>
    </message>
    <message>
        <source>No service names collide.</source>
        <translation>服务名没有冲突。</translation>
    </message>
    <message>
        <source>No write conflicts were observed.</source>
        <translation>未观察到写冲突。</translation>
    </message>
    <message>
        <source>No unusable instance addresses were found.</source>
        <translation>未发现不可用的实例地址。</translation>
    </message>
    <message>
        <source>This namespace is empty. Namespaces with instances: %1.</source>
        <translation>此命名空间为空。有实例的命名空间：%1。</translation>
    </message>
    <message>
        <source>Check the spelling of the namespace.</source>
        <translation>请检查命名空间的拼写。</translation>
    </message>
    <message>
        <source>v3 has 1 key under /services/. Clients of this registry ignore it because of the leading slash.</source>
        <translation>v3 的 /services/ 下有 1 个键。由于以斜杠开头，此注册中心的客户端会忽略它。</translation>
    </message>
    <message numerus="yes">
        <source>v3 has %n keys under /services/. Clients of this registry ignore them because of the leading slash.</source>
        <translation>
            <numerusform>v3 的 /services/ 下有 %n 个键。由于以斜杠开头，此注册中心的客户端会忽略它们。</numerusform>
        </translation>
    </message>
    <message>
        <source>The etcd version could not be checked.</source>
        <translation>无法检查 etcd 版本。</translation>
    </message>
    <message>
        <source>Clients of etcd-registry use %1. If these keys have a format of their own, describe it with Show as services or detect --save.</source>
        <translation>etcd-registry 的客户端使用 %1。如果这些键有自己的格式，请用“显示为服务”或 detect --save 描述它。</translation>
    </message>
    <message>
        <source>Whether v2 is open could not be checked: %1.</source>
        <translation>无法检查 v2 是否开放：%1。</translation>
    </message>
    <message>
        <source>v2 is open: v3 requires authentication, but that does not cover v2.</source>
        <translation>v2 处于开放状态：v3 需要认证，但这不涵盖 v2。</translation>
    </message>
    <message>
        <source>Turn off v2 (--enable-v2=false), or enable its own authentication and revoke the guest role&apos;s permissions. Until then, connect with api=v3 or api=v2.</source>
        <translation>请关闭 v2（--enable-v2=false），或启用它自己的认证并撤销 guest 角色的权限。在此之前，请使用 api=v3 或 api=v2 连接。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Difference</name>
    <message>
        <source>no longer a JSON object: %1</source>
        <translation>不再是 JSON 对象：%1</translation>
    </message>
    <message>
        <source>now a JSON object; was: %1</source>
        <translation>现在是 JSON 对象；原为：%1</translation>
    </message>
    <message>
        <source>not a JSON object: %1 → %2</source>
        <translation>不是 JSON 对象：%1 → %2</translation>
    </message>
    <message>
        <source>%1 added %2</source>
        <translation>新增 %1 %2</translation>
    </message>
    <message>
        <source>%1 removed</source>
        <translation>移除 %1</translation>
    </message>
    <message>
        <source>%1 %2 → %3</source>
        <translation>%1 %2 → %3</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>另有 %1 项</translation>
    </message>
    <message>
        <source>same fields, different formatting</source>
        <translation>字段相同，格式不同</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>a secret changed</source>
        <translation>敏感信息已更改</translation>
    </message>
    <message>
        <source>%1 changed (secret)</source>
        <translation>%1 已更改（敏感信息）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DifferenceList</name>
    <message>
        <source>Fields that differ</source>
        <translation>不同的字段</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DifferenceTables</name>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Difference</source>
        <translation>差异</translation>
    </message>
    <message>
        <source>In A</source>
        <translation>在 A 中</translation>
    </message>
    <message>
        <source>In B</source>
        <translation>在 B 中</translation>
    </message>
    <message>
        <source>Versions in A</source>
        <translation>A 中的版本</translation>
    </message>
    <message>
        <source>Versions in B</source>
        <translation>B 中的版本</translation>
    </message>
    <message>
        <source>Field or instance</source>
        <translation>字段或实例</translation>
    </message>
    <message>
        <source>Services that differ</source>
        <translation>有差异的服务</translation>
    </message>
    <message>
        <source>Differences of the selected service</source>
        <translation>所选服务的差异</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Doctor</name>
    <message>
        <source>the watch did not start</source>
        <translation>监听未能开始</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DocumentEdit</name>
    <message>
        <source>1 field</source>
        <translation>1 个字段</translation>
    </message>
    <message>
        <source>%L1 fields</source>
        <translation>%L1 个字段</translation>
    </message>
    <message>
        <source>1 item</source>
        <translation>1 个元素</translation>
    </message>
    <message>
        <source>%L1 items</source>
        <translation>%L1 个元素</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DocumentSource</name>
    <message>
        <source>Truncated. Copy the document to get all %1 characters.</source>
        <translation>已截断。复制文档可获得全部 %1 个字符。</translation>
    </message>
    <message>
        <source>The value is unchanged.</source>
        <translation>值没有变化。</translation>
    </message>
    <message>
        <source>(changes)</source>
        <translation>（有变化）</translation>
    </message>
    <message>
        <source>Kubernetes&apos;s values are hidden, because they may contain secrets.</source>
        <translation>Kubernetes 的值可能包含敏感信息，因此已隐藏。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::DocumentView</name>
    <message>
        <source>Show secrets</source>
        <translation>显示敏感信息</translation>
    </message>
    <message>
        <source>Hide secrets</source>
        <translation>隐藏敏感信息</translation>
    </message>
    <message>
        <source>Copy value</source>
        <translation>复制值</translation>
    </message>
    <message>
        <source>Copy path</source>
        <translation>复制路径</translation>
    </message>
    <message>
        <source>Document</source>
        <translation>文档</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>Copied, with *** in place of secrets</source>
        <translation>已复制，敏感信息以 *** 代替</translation>
    </message>
    <message>
        <source>Copied</source>
        <translation>已复制</translation>
    </message>
    <message>
        <source>Put the cursor in a field first.</source>
        <translation>请先将光标置于某个字段中。</translation>
    </message>
    <message>
        <source>The value is a secret. Show secrets first.</source>
        <translation>该值是敏感信息。请先显示敏感信息。</translation>
    </message>
    <message>
        <source>Find...</source>
        <translation>查找...</translation>
    </message>
    <message>
        <source>Fold all</source>
        <translation>全部折叠</translation>
    </message>
    <message>
        <source>Unfold all</source>
        <translation>全部展开</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Duration</name>
    <message>
        <source>%1 is ambiguous: use no thousands separator, and a point for decimals.</source>
        <translation>%1 有歧义：请勿使用千位分隔符，小数请用小数点。</translation>
    </message>
    <message>
        <source>%1 is ambiguous: write units, such as 1h30m or 1m30s.</source>
        <translation>%1 有歧义：请写上单位，例如 1h30m 或 1m30s。</translation>
    </message>
    <message>
        <source>%1 must be at least %2.</source>
        <translation>%1 不能小于 %2。</translation>
    </message>
    <message>
        <source>%1 must be at most %2.</source>
        <translation>%1 不能大于 %2。</translation>
    </message>
    <message>
        <source>%1 is ambiguous: write a unit after each number.</source>
        <translation>%1 有歧义：请在每个数字后写上单位。</translation>
    </message>
    <message>
        <source>%1 is ambiguous: write m for minutes, or d for days.</source>
        <translation>%1 有歧义：分钟请写 m，天请写 d。</translation>
    </message>
    <message>
        <source>%1 must be a number of milliseconds, or a duration such as 500ms or 2s.</source>
        <translation>%1 必须是毫秒数，或 500ms、2s 这样的时长。</translation>
    </message>
    <message>
        <source>%1 must be a number of seconds, or a duration such as 30s, 5m or 1h30m.</source>
        <translation>%1 必须是秒数，或 30s、5m、1h30m 这样的时长。</translation>
    </message>
    <message>
        <source>1 second</source>
        <translation>1 秒</translation>
    </message>
    <message>
        <source>%1 seconds</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>%1 s</source>
        <translation>%1 秒</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 分钟</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 小时 %2 分钟</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 小时</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 天 %2 小时</translation>
    </message>
    <message>
        <source>%1 d</source>
        <translation>%1 天</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Edit</name>
    <message>
        <source>Set the weight of %1</source>
        <translation>设置 %1的权重</translation>
    </message>
    <message>
        <source>Drain %1</source>
        <translation>为 %1摘流</translation>
    </message>
    <message>
        <source>Undrain %1</source>
        <translation>为 %1恢复流量</translation>
    </message>
    <message>
        <source>Undo the change to %1</source>
        <translation>撤销对 %1的更改</translation>
    </message>
    <message>
        <source>Edit %1</source>
        <translation>编辑 %1</translation>
    </message>
    <message>
        <source>Changed the weight of %1.</source>
        <translation>已更改 %1的权重。</translation>
    </message>
    <message>
        <source>Drained %1.</source>
        <translation>已为 %1摘流。</translation>
    </message>
    <message>
        <source>Undrained %1.</source>
        <translation>已为 %1恢复流量。</translation>
    </message>
    <message>
        <source>Undid the change to %1.</source>
        <translation>已撤销对 %1的更改。</translation>
    </message>
    <message>
        <source>Edited %1.</source>
        <translation>已编辑 %1。</translation>
    </message>
    <message>
        <source>Running this on the same cluster takes the live key off its owner&apos;s lease or TTL: the instance can then expire although it is healthy. To change a running instance, edit it instead.</source>
        <translation>在同一集群上运行此命令，会使存活的键脱离其注册方的租约或 TTL：实例即使健康也可能过期。要更改运行中的实例，请改用编辑。</translation>
    </message>
    <message>
        <source>This change can&apos;t be undone. %1</source>
        <translation>此更改无法撤销。%1</translation>
    </message>
    <message>
        <source>%L1 of %2</source>
        <comment>11 of 15 instances</comment>
        <translation>%L1 / %2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>Leave (%1)</source>
        <translation>注销（%1）</translation>
    </message>
    <message>
        <source>Real clients will be sent to every registered address, whether or not a service is listening there.</source>
        <translation>真实的客户端会被导向每个已注册的地址，无论那里是否有服务在监听。</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <comment>a service at an address</comment>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>3 instances of a service</comment>
        <translation>%2 的 %1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <comment>3 instances on a host</comment>
        <translation>%2 上的 %1</translation>
    </message>
    <message>
        <source>1 instance stays in traffic.</source>
        <translation>1 个实例仍在接收流量。</translation>
    </message>
    <message>
        <source>%L1 instances stay in traffic.</source>
        <translation>%L1 个实例仍在接收流量。</translation>
    </message>
    <message>
        <source>Another instance already has the key for %1. Choose another address, or deregister that instance first.</source>
        <translation>%1 对应的键已被另一个实例占用。请选择其他地址，或先注销该实例。</translation>
    </message>
    <message>
        <source>The document has *** in place of a secret. Put in the real value before you run this.</source>
        <translation>文档中的机密已被 *** 代替。请先填入真实的值，再运行此命令。</translation>
    </message>
    <message>
        <source>The framework has no drain. Lower the weight instead.</source>
        <translation>该框架不支持摘流。请改为降低权重。</translation>
    </message>
    <message>
        <source>The framework has no drain.</source>
        <translation>该框架不支持摘流。</translation>
    </message>
    <message>
        <source>The registry is read-only.</source>
        <translation>该注册中心是只读的。</translation>
    </message>
    <message>
        <source>The framework has no weights.</source>
        <translation>该框架不支持权重。</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <comment>8 in a registry</comment>
        <translation>%2 中的 %1 个</translation>
    </message>
    <message>
        <source>%1 of the %2</source>
        <comment>6 of the 22 instances on a host</comment>
        <translation>%2中的 %1 个</translation>
    </message>
    <message>
        <source>Deregistered %1.</source>
        <translation>已注销 %1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EditCommands</name>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>Undo...</source>
        <translation>撤销...</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>Nothing to undo in this session. An earlier change to %1 is stored (%2).</source>
        <translation>本次会话中没有可撤销的操作。已保存对 %1 的一项较早更改（%2）。</translation>
    </message>
    <message>
        <source>Undo it...</source>
        <translation>撤销该更改...</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>撤销：%1</translation>
    </message>
    <message>
        <source>Your last action can&apos;t be undone. %1</source>
        <translation>无法撤销上一次操作。%1</translation>
    </message>
    <message>
        <source>Skip it</source>
        <translation>跳过</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Moved %1 to %2.</source>
        <translation>已将 %1 迁移到 %2。</translation>
    </message>
    <message>
        <source>&amp;Undo last change</source>
        <translation>撤销上次更改(&amp;U)</translation>
    </message>
    <message>
        <source>&amp;Undo %1</source>
        <translation>撤销 %1(&amp;U)</translation>
    </message>
    <message>
        <source>Move %1 to %2 on %3?</source>
        <translation>要在 %3 上将 %1 移动到 %2 吗？</translation>
    </message>
    <message>
        <source>Save %1 on %2?</source>
        <translation>要在 %2 上保存 %1 吗？</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EditLog</name>
    <message>
        <source>%1 The file stores this cluster&apos;s edits and drains. Repair it if you can: without it, instances that are drained now may not be restorable. Otherwise move it away.</source>
        <translation>%1 该文件保存着此集群的编辑和摘流记录。请尽量修复它：没有它，当前已摘流的实例可能无法恢复。无法修复时请将它移走。</translation>
    </message>
    <message>
        <source>the field &quot;%1&quot; of entry %2 is missing or invalid</source>
        <translation>第 %2 个条目的字段“%1”缺失或无效</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EditPlan</name>
    <message>
        <source>It is no longer registered, and is not recreated.</source>
        <translation>它已不再注册，也不会被重新创建。</translation>
    </message>
    <message>
        <source>It is already drained.</source>
        <translation>它已被摘流。</translation>
    </message>
    <message>
        <source>Its key is deleted while it is drained. Undrain it first.</source>
        <translation>摘流期间其键处于删除状态。请先恢复流量。</translation>
    </message>
    <message>
        <source>Setting %1 would not take this instance out of traffic.</source>
        <translation>设置 %1 并不能为此实例摘流。</translation>
    </message>
    <message>
        <source>It is not drained: its owner has registered it again.</source>
        <translation>它未被摘流：其注册方已重新注册了它。</translation>
    </message>
    <message>
        <source>It is not drained.</source>
        <translation>它未被摘流。</translation>
    </message>
    <message>
        <source>The previous value is no longer stored.</source>
        <translation>原值已不再保存。</translation>
    </message>
    <message>
        <source>It already has its previous value.</source>
        <translation>它已经是原值。</translation>
    </message>
    <message>
        <source>The key was written again since, so undoing would overwrite a newer value.</source>
        <translation>该键之后又被写入过，撤销会覆盖更新的值。</translation>
    </message>
    <message>
        <source>Its lease or TTL has ended, so it is not recreated.</source>
        <translation>其租约或 TTL 已结束，因此不会重新创建。</translation>
    </message>
    <message>
        <source>It already has this value.</source>
        <translation>它已经是此值。</translation>
    </message>
    <message>
        <source>delete the key</source>
        <translation>删除键</translation>
    </message>
    <message>
        <source>restore the key</source>
        <translation>恢复键</translation>
    </message>
    <message>
        <source>This takes the last instance of %1 out of traffic.</source>
        <translation>这会摘除 %1 最后一个实例的流量。</translation>
    </message>
    <message>
        <source>Its owner has not renewed its lease yet. It can be restored after the next heartbeat.</source>
        <translation>注册方尚未续约。下一次心跳之后即可恢复。</translation>
    </message>
    <message>
        <source>Its owner has stopped renewing its lease, so it is not restored. Check the process, and restart it if necessary.</source>
        <translation>注册方已停止续约，因此不予恢复。请检查该进程，必要时重启。</translation>
    </message>
    <message>
        <source>It has no address to drain.</source>
        <translation>它没有可摘流的地址。</translation>
    </message>
    <message>
        <source>The change was made on another cluster at this address, or before this one was restored.</source>
        <translation>该更改是在此地址上的另一个集群中进行的，或发生在此集群从备份恢复之前。</translation>
    </message>
    <message>
        <source>etcd has compacted its history, so it can&apos;t confirm that the key was deleted from this cluster. Check that the address still leads to the same cluster.</source>
        <translation>etcd 已压缩历史，无法确认该键是从此集群删除的。请确认该地址仍指向同一个集群。</translation>
    </message>
    <message>
        <source>The drain is a permanent key of its own. If you remove the server, undrain it too, or the next server in its place starts drained.</source>
        <translation>摘流会写入一个独立的永久键。如果移除该服务器，请同时对其恢复流量，否则该位置上的下一个服务器一开始就处于摘流状态。</translation>
    </message>
    <message>
        <source>This leaves %1 without a positive total weight.</source>
        <translation>这会使 %1 的总权重不再为正数。</translation>
    </message>
    <message>
        <source>A deleted key is restored only if its owner sends another heartbeat.</source>
        <translation>只有所有者再次发送心跳，已删除的键才会恢复。</translation>
    </message>
    <message>
        <source>This app will stop sending heartbeats.</source>
        <translation>本应用将停止发送心跳。</translation>
    </message>
    <message>
        <source>An instance without a heartbeat will not join again by itself.</source>
        <translation>没有心跳的实例不会自动重新注册。</translation>
    </message>
    <message>
        <source>A process that still runs will join again at its next heartbeat.</source>
        <translation>仍在运行的进程会在下一次心跳时重新注册。</translation>
    </message>
    <message>
        <source>This moves your registration. Use Edit on it alone.</source>
        <translation>这会移动你的注册。请单独对它使用“编辑文档”。</translation>
    </message>
    <message>
        <source>The key is derived from the address, so the entry moves: the new key is written first, and then the old one is deleted.</source>
        <translation>键由地址生成，因此该条目会被移动：先写入新键，再删除旧键。</translation>
    </message>
    <message>
        <source>Several instances would move to %1. Select one of them.</source>
        <translation>多个实例将移动到 %1。请只选择其中一个。</translation>
    </message>
    <message>
        <source>%1: %2 -&gt; %3 in traffic</source>
        <translation>%1：接收流量的实例 %2 -&gt; %3</translation>
    </message>
    <message>
        <source>This takes %1 below its minimum of %2.</source>
        <translation>这会使 %1 低于其最少实例数 %2。</translation>
    </message>
    <message>
        <source>Drained instances of %1 may match too, but neither this machine nor etcd still has their addresses. Run the command where they were drained.</source>
        <translation>%1 的已摘流实例也可能匹配，但本机和 etcd 都已没有它们的地址。请在执行摘流的机器上运行此命令。</translation>
    </message>
    <message>
        <source>Only its weight is left. Undrain it to delete that.</source>
        <translation>只剩下它的权重。恢复流量即可删除该权重。</translation>
    </message>
    <message>
        <source>A drain has already deleted its key.</source>
        <translation>摘流已经删除了它的键。</translation>
    </message>
    <message>
        <source>Its previous value is not stored for this cluster address, and etcd does not have it. Undrain it where it was drained, or edit the document.</source>
        <translation>此集群地址下未保存其原值，etcd 中也没有。请在执行摘流的机器上恢复流量，或编辑文档。</translation>
    </message>
    <message>
        <source>The key is permanent, so nothing shows whether its server still runs. Do not undrain a server that is retired.</source>
        <translation>该键是永久键，因此无法得知其服务器是否仍在运行。请勿对已退役的服务器恢复流量。</translation>
    </message>
    <message>
        <source>The weight is a permanent key of its own. If you remove the server, undrain it afterwards, or its share of the requests fails.</source>
        <translation>权重是一个独立的永久键。移除服务器后请对其恢复流量，否则分给它的请求会失败。</translation>
    </message>
    <message>
        <source>delete the weight that is left behind</source>
        <translation>删除遗留的权重</translation>
    </message>
    <message>
        <source>Its weight from before the drain is not known on this machine, so it gets the default.</source>
        <translation>本机不知道它在摘流前的权重，因此将使用默认值。</translation>
    </message>
    <message>
        <source>A running instance may not re-register until its process restarts. See Details for each framework.</source>
        <translation>运行中的实例可能要到进程重启后才会重新注册。各框架的情况见“详情”。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EditRules</name>
    <message>
        <source>Clients of %1 need an address with a port.</source>
        <translation>%1 的客户端需要带端口的地址。</translation>
    </message>
    <message>
        <source>%1 must match the key, which an edit can&apos;t change.</source>
        <translation>%1 必须与键一致，而编辑无法改变键。</translation>
    </message>
    <message>
        <source>Clients of %1 would reject this document: %2 must be %3.</source>
        <translation>%1 的客户端会拒绝此文档：%2 必须是%3。</translation>
    </message>
    <message>
        <source>The %1 layout is read-only.</source>
        <translation>%1 布局是只读的。</translation>
    </message>
    <message>
        <source>Invalid JSON: %1.</source>
        <translation>JSON 无效：%1。</translation>
    </message>
    <message>
        <source>The document must be a JSON object.</source>
        <translation>文档必须是 JSON 对象。</translation>
    </message>
    <message>
        <source>The key is derived from name and url, so an edit can&apos;t change them. Register a new instance instead.</source>
        <translation>键由 name 和 url 生成，因此编辑不能改变它们。请改为注册新实例。</translation>
    </message>
    <message>
        <source>The value is not a JSON object, so it has no fields.</source>
        <translation>该值不是 JSON 对象，因此没有字段。</translation>
    </message>
    <message>
        <source>Clients of etcd-registry choose uniformly and ignore weights.</source>
        <translation>etcd-registry 的客户端均匀地选择实例，不考虑权重。</translation>
    </message>
    <message>
        <source>%1 has no weight per instance.</source>
        <translation>%1 没有实例级的权重。</translation>
    </message>
    <message>
        <source>Native instances can&apos;t be drained: clients use every registered instance, and a deleted key returns with the next heartbeat.</source>
        <translation>原生实例无法摘流：客户端会使用每个已注册的实例，而被删除的键会随下一次心跳恢复。</translation>
    </message>
    <message>
        <source>%1 has no known way to drain an instance.</source>
        <translation>%1 没有已知的实例摘流方法。</translation>
    </message>
    <message>
        <source>%1 treats weight 0 as its default weight, which can raise the traffic. Use 1 or more.</source>
        <translation>%1 把权重 0 当作默认权重，可能反而增加流量。请使用 1 或更大的值。</translation>
    </message>
    <message>
        <source>The weight must be an integer from %1 to %2.</source>
        <translation>权重必须是 %1 到 %2 之间的整数。</translation>
    </message>
    <message>
        <source>The key has no TTL: the change stays until it is written again.</source>
        <translation>该键没有 TTL：更改会保留到它再次被写入。</translation>
    </message>
    <message>
        <source>The owner may overwrite the change when it registers again.</source>
        <translation>注册方重新注册时可能覆盖此更改。</translation>
    </message>
    <message>
        <source>If its owner is running, the next heartbeat overwrites the change.</source>
        <translation>若其注册方正在运行，下一次心跳会覆盖此更改。</translation>
    </message>
    <message>
        <source>In %1, the field %2 is set automatically: remove it from the document, or make it match the key.</source>
        <translation>在 %1 中，字段 %2 会自动设置：请将其从文档中移除，或使其与键一致。</translation>
    </message>
    <message>
        <source>An array or object crashes clients of %1: %2 must be a string, a number or a boolean.</source>
        <translation>数组或对象会使 %1 的客户端崩溃：%2 必须是字符串、数字或布尔值。</translation>
    </message>
    <message>
        <source>Clients of %1 need a host name or an IPv4 address, with a port. They cannot parse IPv6 addresses.</source>
        <translation>%1 的客户端需要带端口的主机名或 IPv4 地址，无法解析 IPv6 地址。</translation>
    </message>
    <message>
        <source>%1 is an address to listen on: no client can connect to it. Register an address of this machine instead.</source>
        <translation>%1 是监听地址，客户端无法连接。请改为注册本机的地址。</translation>
    </message>
    <message>
        <source>A weight above %1 can exhaust the memory of %2 clients. Use smaller weights in the same ratio.</source>
        <translation>权重超过 %1 可能耗尽 %2 客户端的内存。请按相同比例使用较小的权重。</translation>
    </message>
    <message>
        <source>The instance will receive no traffic: %1.</source>
        <translation>该实例不会收到流量：%1。</translation>
    </message>
    <message>
        <source>Clients of %1 ignore the field %2. Set %3 instead.</source>
        <translation>%1 的客户端会忽略字段 %2。请改为设置 %3。</translation>
    </message>
    <message>
        <source>%1 would have addresses with and without a protocol, and its clients may accept only one form. Set the field url to choose the exact value.</source>
        <translation>%1 将同时存在带协议和不带协议的地址，而其客户端可能只接受一种形式。请设置字段 url 来指定确切的值。</translation>
    </message>
    <message>
        <source>The document has no field %1. Create it with %1:=JSON.</source>
        <translation>文档中没有字段 %1。请用 %1:=JSON 创建。</translation>
    </message>
    <message>
        <source>%1 must be %2, written as in JSON. To change its type, write %1:=JSON.</source>
        <translation>%1 必须是%2，写法与 JSON 相同。如需更改类型，请写 %1:=JSON。</translation>
    </message>
    <message>
        <source>*** stands for a hidden secret. Write the real value of %1.</source>
        <translation>*** 代表已隐藏的敏感信息。请填写 %1 的真实值。</translation>
    </message>
    <message>
        <source>The document has no field %1. Write a dotted path, such as %2.</source>
        <translation>文档中没有字段 %1。请使用点分路径，例如 %2。</translation>
    </message>
    <message>
        <source>This is your registration: its heartbeats keep the change.</source>
        <translation>这是你的注册：心跳会保留此更改。</translation>
    </message>
    <message>
        <source>The change stays until the owner writes its document again, at the latest when it restarts.</source>
        <translation>更改会保留到所有者再次写入其文档为止，最迟到它重启时。</translation>
    </message>
    <message>
        <source>The document has *** in place of a secret. Clients will read these asterisks, so write the real value.</source>
        <translation>文档中的敏感信息被 *** 代替。客户端读到的将是这些星号，请写入真实的值。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Editor</name>
    <message>
        <source>The cluster has not been identified yet. Try again.</source>
        <translation>尚未识别集群。请重试。</translation>
    </message>
    <message>
        <source>Nothing was drained, because the previous value could not be stored. %1</source>
        <translation>未摘流，因为无法保存原值。%1</translation>
    </message>
    <message>
        <source>%1 The change may have been applied.</source>
        <translation>%1 更改可能已经生效。</translation>
    </message>
    <message>
        <source>Not attempted, because an earlier write failed.</source>
        <translation>未尝试，因为之前的写入失败了。</translation>
    </message>
    <message>
        <source>It is no longer registered, and is not recreated.</source>
        <translation>它已不再注册，也不会被重新创建。</translation>
    </message>
    <message>
        <source>Another client wrote the key meanwhile. Check it and try again.</source>
        <translation>其他客户端在此期间写入了该键。请检查后重试。</translation>
    </message>
    <message>
        <source>%1, and every other key on the lease %2</source>
        <translation>%1，以及租约 %2 上的所有其他键</translation>
    </message>
    <message>
        <source>Nothing was drained, because %1 could not be restored afterwards. %2</source>
        <translation>未执行摘流，因为之后将无法恢复 %1。%2</translation>
    </message>
    <message>
        <source>Another client changed the new key during the move.</source>
        <translation>另一个客户端在移动期间修改了新键。</translation>
    </message>
    <message>
        <source>%1 The move is incomplete: both the old key %2 and the new key %3 may exist. Check them, and delete the one that you don&apos;t need.</source>
        <translation>%1移动未完成：旧键 %2 和新键 %3 可能同时存在。请检查它们，并删除不需要的那个。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Elsewhere</name>
    <message>
        <source>(no namespace)</source>
        <translation>（未指定）</translation>
    </message>
    <message>
        <source>%1. To see them: %2.</source>
        <translation>%1。查看方法：%2。</translation>
    </message>
    <message>
        <source>Not searched: %1. To search there: %2.</source>
        <translation>未搜索：%1。搜索方法：%2。</translation>
    </message>
    <message>
        <source>%1 is a namespace. Write it after the hosts, as in HOST/%2, and use the service name %3.</source>
        <translation>%1 是命名空间。请把它写在主机之后，如 HOST/%2，并使用服务名 %3。</translation>
    </message>
    <message>
        <source> or </source>
        <translation> 或 </translation>
    </message>
    <message>
        <source>%1 is registered in other namespaces: %2%3.</source>
        <translation>%1 注册在其他命名空间中：%2%3。</translation>
    </message>
    <message>
        <source> (%1 store: api=%1)</source>
        <translation>（%1 存储：api=%1）</translation>
    </message>
    <message>
        <source>Keys under %2 in the v3 store: %1. Registry clients ignore them because of the leading slash.</source>
        <translation>v3 存储中 %2 下的键：%1 个。由于以斜杠开头，注册中心客户端会忽略它们。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EntryReader</name>
    <message>
        <source>%1 is empty</source>
        <translation>%1 为空</translation>
    </message>
    <message>
        <source>%1 is %2</source>
        <translation>%1 为 %2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Error</name>
    <message>
        <source>HTTP status %1</source>
        <translation>HTTP 状态码 %1</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>%1 rejected the request%2.</source>
        <translation>%1 拒绝了请求%2。</translation>
    </message>
    <message>
        <source>The requested item no longer exists on %1%2. Refresh and try again.</source>
        <translation>请求的项目在 %1 上已不存在%2。请刷新后重试。</translation>
    </message>
    <message>
        <source>The key has changed on %1 since it was read%2. Refresh and try again.</source>
        <translation>%1 上的键在读取之后已被更改%2。请刷新后重试。</translation>
    </message>
    <message>
        <source>An instance with this name and URL is already registered on %1%2. Choose another port, or overwrite the existing key.</source>
        <translation>%1 上已注册了名称和 URL 相同的实例%2。请另选端口，或覆盖现有的键。</translation>
    </message>
    <message>
        <source>Authentication is required by %1%2. Put user:password@ before the host.</source>
        <translation>%1 要求认证%2。请在主机前写上 user:password@。</translation>
    </message>
    <message>
        <source>Access denied by %1%2. Check the user name, password and permissions.</source>
        <translation>%1 拒绝访问%2。请检查用户名、密码和权限。</translation>
    </message>
    <message>
        <source>Authentication failed on %1%2. Check the user name and password.</source>
        <translation>在 %1 上认证失败%2。请检查用户名和密码。</translation>
    </message>
    <message>
        <source>Permission denied by %1%2. Ask an etcd administrator to grant this user access.</source>
        <translation>%1 提示权限不足%2。请联系 etcd 管理员为此用户授权。</translation>
    </message>
    <message>
        <source>This connection is read-only: nothing was changed.</source>
        <translation>此连接为只读：未做任何更改。</translation>
    </message>
    <message>
        <source>Can&apos;t open the SSH tunnel through %1%2. Check that ssh is installed and can log in to that host.</source>
        <translation>无法通过 %1 建立 SSH 隧道%2。请确认已安装 ssh 且能登录该主机。</translation>
    </message>
    <message>
        <source>Can&apos;t connect to %1%2. Check the address and port, and that etcd is running.</source>
        <translation>无法连接到 %1%2。请检查地址和端口，并确认 etcd 正在运行。</translation>
    </message>
    <message>
        <source>Timed out waiting for %1%2. Check the node and the network. If they are slow, raise timeout= and deadline= in the connection string.</source>
        <translation>等待 %1 超时%2。请检查节点和网络。若它们较慢，请调大连接字符串中的 timeout= 和 deadline=。</translation>
    </message>
    <message>
        <source>etcd is unavailable on %1%2. Check that the cluster has quorum, and try again.</source>
        <translation>%1 上的 etcd 不可用%2。请确认集群满足法定人数后重试。</translation>
    </message>
    <message>
        <source>The cluster has no leader, as reported by %1%2. Start or reconnect members to restore quorum.</source>
        <translation>%1 报告集群没有 Leader%2。请启动或重新连接成员以恢复法定人数。</translation>
    </message>
    <message>
        <source>With authentication enabled, the JSON gateway of %1 rejects client certificates that have a common name%2. Use a certificate without one.</source>
        <translation>启用认证后，%1 的 JSON 网关会拒绝带通用名称（CN）的客户端证书%2。请使用不带通用名称的证书。</translation>
    </message>
    <message>
        <source>TLS connection to %1 failed%2. Check that it serves https, and check the ca, cert and key files.</source>
        <translation>与 %1 的 TLS 连接失败%2。请确认它提供 https，并检查 ca、cert 和 key 文件。</translation>
    </message>
    <message>
        <source>Storage quota exceeded on %1%2. Compact and defragment etcd, then disarm the NOSPACE alarm.</source>
        <translation>%1 已超出存储配额%2。请对 etcd 进行压缩和碎片整理，然后解除 NOSPACE 告警。</translation>
    </message>
    <message>
        <source>The request is too large for %1%2. The limit is 1.5 MiB, unless etcd was started with --max-request-bytes.</source>
        <translation>请求对 %1 来说过大%2。除非 etcd 启动时指定了 --max-request-bytes，否则上限为 1.5 MiB。</translation>
    </message>
    <message>
        <source>%1 is a learner%2. Connect to a voting member.</source>
        <translation>%1 是 Learner%2。请连接有投票权的成员。</translation>
    </message>
    <message>
        <source>%1 does not serve this API%2. Use api=auto and wire=auto, or enable the API in etcd (v2 was removed in 3.6).</source>
        <translation>%1 不提供此 API%2。请使用 api=auto 和 wire=auto，或在 etcd 中启用该 API（v2 已在 3.6 中移除）。</translation>
    </message>
    <message>
        <source>%1 belongs to another cluster and is not used%2. Remove it from the list of hosts.</source>
        <translation>%1 属于另一个集群，不会被使用%2。请将它从主机列表中删除。</translation>
    </message>
    <message>
        <source>%1 does not report a cluster ID and is not used%2. Check that the address is a client URL of this cluster.</source>
        <translation>%1 未报告集群 ID，不会被使用%2。请确认该地址是此集群的客户端 URL。</translation>
    </message>
    <message>
        <source>%1 requires https%2. Write https:// before the host.</source>
        <translation>%1 要求使用 https%2。请在主机前写上 https://。</translation>
    </message>
    <message>
        <source>A proxy or web server at %1 requires authentication%2. Put its user:password@ before the host, or check them. They are sent only if it asks for Basic authentication.</source>
        <translation>%1 上的代理或 Web 服务器要求认证%2。请在主机前写上它的 user:password@，或检查凭据。只有它要求 Basic 认证时才会发送凭据。</translation>
    </message>
    <message>
        <source>%1 is a web server or a proxy, not etcd%2. Check that the address is a client URL, or set path= for a reverse proxy.</source>
        <translation>%1 是 Web 服务器或代理，不是 etcd%2。请确认该地址是客户端 URL，或为反向代理设置 path=。</translation>
    </message>
    <message>
        <source>Unexpected response from %1%2. Check that the address is an etcd client URL.</source>
        <translation>%1 返回了意外的响应%2。请确认该地址是 etcd 的客户端 URL。</translation>
    </message>
    <message>
        <source>The authentication token is no longer valid on %1%2. If this persists, check that the cluster has a leader, and etcd&apos;s token settings.</source>
        <translation>认证令牌在 %1 上已失效%2。如果问题持续，请检查集群是否有 Leader，以及 etcd 的令牌设置。</translation>
    </message>
    <message>
        <source>Can&apos;t forward a port to %1%2. Check that kubectl port-forward works with this context, namespace, target and port.</source>
        <translation>无法将端口转发到 %1%2。请检查 kubectl port-forward 能否使用此上下文、命名空间、目标和端口。</translation>
    </message>
    <message>
        <source>%1 no longer serves the v2 API. Registrations and resolvers move to v3 once every member has responded without it. If that does not happen, start the missing members, or restart this program.</source>
        <translation>%1 已不再提供 v2 API。当所有成员都表明不再提供 v2 后，注册和 Resolver 会改用 v3。如果没有发生，请启动缺失的成员，或重启本程序。</translation>
    </message>
    <message>
        <source>The cluster no longer serves the v2 API. Services that use only v2, such as npm&apos;s, can&apos;t register until it is enabled again.</source>
        <translation>集群已不再提供 v2 API。在重新启用之前，只使用 v2 的服务（例如 npm 的服务）无法注册。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EtcdctlVariables</name>
    <message>
        <source>ETCDCTL_ENDPOINTS is not set.</source>
        <translation>未设置 ETCDCTL_ENDPOINTS。</translation>
    </message>
    <message>
        <source>ETCDCTL_ENDPOINTS uses http://, but certificates are set. Use https://, or unset ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.</source>
        <translation>ETCDCTL_ENDPOINTS 使用 http://，但设置了证书。请使用 https://，或取消设置 ETCDCTL_CACERT、ETCDCTL_CERT 和 ETCDCTL_KEY。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EventColumns</name>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::EventsPanel</name>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Document at that time</source>
        <translation>当时的文档</translation>
    </message>
    <message>
        <source>Only the latest events are listed. Select an incident, or drag in the timeline, to see earlier ones.</source>
        <translation>只列出了最近的事件。选择一起故障或在时间线上拖动，可查看更早的事件。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ExpectationsFile</name>
    <message>
        <source>%1: %2 could mean %3 or %4. Add layout, namespace or root.</source>
        <translation>%1：%2 可能指 %3 或 %4。请添加 layout、namespace 或 root。</translation>
    </message>
    <message>
        <source>invalid JSON: %1</source>
        <translation>JSON 无效：%1</translation>
    </message>
    <message>
        <source>this version of the format needs a newer release of the program</source>
        <translation>此格式版本需要更新版本的程序</translation>
    </message>
    <message>
        <source>expected a string</source>
        <translation>应为字符串</translation>
    </message>
    <message>
        <source>expected true or false</source>
        <translation>应为 true 或 false</translation>
    </message>
    <message>
        <source>an optional service has no minimum: remove min or optional</source>
        <translation>可选服务没有最小实例数：请删除 min 或 optional</translation>
    </message>
    <message>
        <source>root needs a layout other than native</source>
        <translation>root 需要 native 以外的布局</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 重复列出</translation>
    </message>
    <message>
        <source>These expected services are absent, or in a hidden or unreadable registry: %1.</source>
        <translation>这些预期服务不存在，或位于已隐藏或无法读取的注册中心：%1。</translation>
    </message>
    <message>
        <source>longer than %1 bytes</source>
        <translation>超过 %1 字节</translation>
    </message>
    <message>
        <source>more than %1 services and patterns. Use a file for each namespace, or a pattern for optional services</source>
        <translation>服务和模式超过 %1 个。请为每个命名空间使用单独的文件，或对可选服务使用模式</translation>
    </message>
    <message>
        <source>Skipped %1 of the entries in %2, which are for another layout or namespace: %3. To check them, connect without one.</source>
        <translation>已跳过 %2 中的 %1 个条目，它们属于其他布局或命名空间：%3。要检查它们，请在连接时不指定布局或命名空间。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Export</name>
    <message>
        <source>JSON Lines, for Compare and import (*.jsonl)</source>
        <translation>JSON Lines，用于比较和导入 (*.jsonl)</translation>
    </message>
    <message>
        <source>Save a snapshot</source>
        <translation>保存快照</translation>
    </message>
    <message>
        <source>Skipped 1 invalid value.</source>
        <translation>已跳过 1 个无效值。</translation>
    </message>
    <message>
        <source>Skipped %n invalid values.</source>
        <translation>已跳过 %n 个无效值。</translation>
    </message>
    <message>
        <source>Skipped 1 key that is not valid UTF-8.</source>
        <translation>已跳过 1 个不是有效 UTF-8 的键。</translation>
    </message>
    <message>
        <source>Skipped %n keys that are not valid UTF-8.</source>
        <translation>已跳过 %n 个不是有效 UTF-8 的键。</translation>
    </message>
    <message>
        <source>TTLs could not be read. Using the connection&apos;s TTL, %1 s, instead.</source>
        <translation>无法读取 TTL，改用连接的 TTL（%1 秒）。</translation>
    </message>
    <message>
        <source>There are no instances to save.</source>
        <translation>没有可保存的实例。</translation>
    </message>
    <message>
        <source>Saved %1 to %2.</source>
        <translation>已将 %1保存到 %2。</translation>
    </message>
    <message>
        <source>Saved %1 to %2, but the snapshot is incomplete.</source>
        <translation>已将 %1保存到 %2，但快照不完整。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::FilterField</name>
    <message>
        <source>Searches names, hosts, URLs and documents. All terms must match.
/regex/   regular expression
!word   exclude matches
field:value   search one document field; also %1, ...
%2   registered by this app
field:&quot;value&quot;   exact match
field:/regex/   regular expression on one field</source>
        <translation>搜索名称、主机、URL 和文档。所有条件都必须匹配。
/regex/   正则表达式
!word   排除匹配项
field:value   搜索文档的某个字段；也可用 %1 等
%2   由本应用注册
field:&quot;value&quot;   精确匹配
field:/regex/   对某个字段使用正则表达式</translation>
    </message>
    <message>
        <source>Filter the instances</source>
        <translation>筛选实例</translation>
    </message>
    <message>
        <source>Filter, e.g. zone:eu-1a</source>
        <translation>筛选，例如 zone:eu-1a</translation>
    </message>
    <message>
        <source>Filter by name, address or field, such as zone:eu-1a</source>
        <translation>按名称、地址或字段筛选，例如 zone:eu-1a</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Finding</name>
    <message>
        <source>Unreachable nodes</source>
        <translation>不可达的节点</translation>
    </message>
    <message>
        <source>TLS and certificates</source>
        <translation>TLS 和证书</translation>
    </message>
    <message>
        <source>Cluster membership</source>
        <translation>集群成员</translation>
    </message>
    <message>
        <source>etcd versions</source>
        <translation>etcd 版本</translation>
    </message>
    <message>
        <source>Clock skew</source>
        <translation>时钟偏差</translation>
    </message>
    <message>
        <source>Quorum lost</source>
        <translation>失去法定人数</translation>
    </message>
    <message>
        <source>Alarms and storage</source>
        <translation>告警和存储</translation>
    </message>
    <message>
        <source>API mismatch</source>
        <translation>API 不一致</translation>
    </message>
    <message>
        <source>Cannot read the registry</source>
        <translation>无法读取注册中心</translation>
    </message>
    <message>
        <source>Cannot write to the registry</source>
        <translation>无法写入注册中心</translation>
    </message>
    <message>
        <source>Cannot watch the registry</source>
        <translation>无法监听注册中心</translation>
    </message>
    <message>
        <source>Wrong namespace</source>
        <translation>命名空间错误</translation>
    </message>
    <message>
        <source>Missing or unsafe TTLs</source>
        <translation>TTL 缺失或不安全</translation>
    </message>
    <message>
        <source>Broken documents</source>
        <translation>损坏的文档</translation>
    </message>
    <message>
        <source>Name collisions</source>
        <translation>名称冲突</translation>
    </message>
    <message>
        <source>Write conflicts</source>
        <translation>写冲突</translation>
    </message>
    <message>
        <source>Unusable addresses</source>
        <translation>不可用的地址</translation>
    </message>
    <message>
        <source>Late heartbeats</source>
        <translation>心跳延迟</translation>
    </message>
    <message>
        <source>Incomplete data</source>
        <translation>数据不完整</translation>
    </message>
    <message>
        <source>Services down</source>
        <translation>不可用的服务</translation>
    </message>
    <message>
        <source>Services degraded</source>
        <translation>降级的服务</translation>
    </message>
    <message>
        <source>Services restarting</source>
        <translation>反复重启的服务</translation>
    </message>
    <message>
        <source>Causes</source>
        <translation>原因</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Follower</name>
    <message>
        <source>the watch did not start in time</source>
        <translation>监听未能及时开始</translation>
    </message>
    <message>
        <source>no node is available</source>
        <translation>没有可用的节点</translation>
    </message>
    <message>
        <source>reading the missed events would put too much load on etcd</source>
        <translation>读取错过的事件会给 etcd 带来过大的负载</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::FoundRegistry</name>
    <message>
        <source>%1 at %2</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1: one instance</source>
        <translation>%1：1 个实例</translation>
    </message>
    <message>
        <source>%1: %2 instances of %3 services or more</source>
        <translation>%1：至少 %3 个服务的 %2 个实例</translation>
    </message>
    <message>
        <source>%1: %2 instances of one service</source>
        <translation>%1：1 个服务的 %2 个实例</translation>
    </message>
    <message>
        <source>%1: %2 instances of %3 services</source>
        <translation>%1：%3 个服务的 %2 个实例</translation>
    </message>
    <message>
        <source>%1: the key %2 is not a valid registration</source>
        <translation>%1：键 %2 不是有效的注册</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Headline</name>
    <message>
        <source>Its only instance</source>
        <translation>其唯一的实例</translation>
    </message>
    <message>
        <source>Both of its instances</source>
        <translation>其两个实例都</translation>
    </message>
    <message>
        <source>All %L1 of its instances</source>
        <translation>其全部 %L1 个实例</translation>
    </message>
    <message>
        <source>%1 at %2.</source>
        <translation>%1，时间为 %2。</translation>
    </message>
    <message>
        <source>%1 %2.</source>
        <translation>%1，时间在 %2。</translation>
    </message>
    <message>
        <source>Its weights add up to 0 or less.</source>
        <translation>其权重之和不大于 0。</translation>
    </message>
    <message>
        <source>Its instances report a failure.</source>
        <translation>其实例报告了故障。</translation>
    </message>
    <message>
        <source>It must run, but is not registered.</source>
        <translation>它必须运行，但尚未注册。</translation>
    </message>
    <message>
        <source>Its instances are drained or stopped.</source>
        <translation>其实例已摘流或已停止。</translation>
    </message>
    <message>
        <source>Clients can use none of its instances.</source>
        <translation>客户端无法使用它的任何实例。</translation>
    </message>
    <message>
        <source>%1 is down.</source>
        <translation>%1 不可用。</translation>
    </message>
    <message>
        <source>%1 is restarting: %2 times so far.</source>
        <translation>%1 正在反复重启：目前已有 %2 次。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>%1: %2.</source>
        <translation>%1：%2。</translation>
    </message>
    <message>
        <source>%1 is gone.</source>
        <translation>%1 已消失。</translation>
    </message>
    <message>
        <source> </source>
        <comment>between sentences</comment>
        <translation> </translation>
    </message>
    <message>
        <source>%1 Nothing points to a failure.</source>
        <translation>%1没有故障迹象。</translation>
    </message>
    <message>
        <source>%1 Was this intended?</source>
        <translation>%1这符合预期吗？</translation>
    </message>
    <message>
        <source>Must run: %L1</source>
        <translation>必须运行：%L1</translation>
    </message>
    <message>
        <source>Comes and goes</source>
        <translation>时有时无</translation>
    </message>
    <message>
        <source>%1 is degraded (%2).</source>
        <translation>%1 已降级（%2）。</translation>
    </message>
    <message>
        <source>%1 is smaller (%2).</source>
        <translation>%1 的实例减少了（%2）。</translation>
    </message>
    <message>
        <source>An invalid record makes its DNS queries fail.</source>
        <translation>一条无效记录导致其 DNS 查询失败。</translation>
    </message>
    <message>
        <source>%1 ended</source>
        <translation>%1已结束</translation>
    </message>
    <message>
        <source>1 alarm</source>
        <translation>1 个告警</translation>
    </message>
    <message>
        <source>%L1 alarms</source>
        <translation>%L1 个告警</translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 个警告</translation>
    </message>
    <message>
        <source>%L1 warnings</source>
        <translation>%L1 个警告</translation>
    </message>
    <message>
        <source>1 question</source>
        <translation>1 个待确认项</translation>
    </message>
    <message>
        <source>%L1 questions</source>
        <translation>%L1 个待确认项</translation>
    </message>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HealthFindings</name>
    <message>
        <source>Set a weight above 0.</source>
        <translation>请设置大于 0 的权重。</translation>
    </message>
    <message>
        <source>Check that its processes run, are not drained, and register a valid document and address.</source>
        <translation>请检查其进程是否在运行、未被摘流，且注册了有效的文档和地址。</translation>
    </message>
    <message>
        <source>Check why no member can take the leader key.</source>
        <translation>请检查为何没有成员能获取 Leader 键。</translation>
    </message>
    <message>
        <source>Start more instances, or lower the minimum.</source>
        <translation>请启动更多实例，或降低最少实例数。</translation>
    </message>
    <message>
        <source>Went down %1. It had %2.</source>
        <translation>变为不可用的时间：%1。此前有 %2。</translation>
    </message>
    <message>
        <source>Down since %1. It had %2.</source>
        <translation>自 %1 起不可用。此前有 %2。</translation>
    </message>
    <message>
        <source>Check the host and its connection to etcd.</source>
        <translation>请检查该主机及其与 etcd 的连接。</translation>
    </message>
    <message>
        <source>Check this network, or the Kubernetes node that has this range.</source>
        <translation>请检查该网络，或使用该网段的 Kubernetes 节点。</translation>
    </message>
    <message>
        <source>Check what the instances with this value depend on.</source>
        <translation>请检查具有该值的实例的共同依赖。</translation>
    </message>
    <message>
        <source>Check etcd&apos;s log and network for that time. Restart the processes that did not register again.</source>
        <translation>请检查当时的 etcd 日志和网络，并重启未重新注册的进程。</translation>
    </message>
    <message>
        <source>Check its log for crashes, and that its heartbeat interval is shorter than its TTL.</source>
        <translation>请检查其日志中是否有崩溃，以及心跳间隔是否短于 TTL。</translation>
    </message>
    <message>
        <source>Check the service&apos;s processes and hosts, and its entry in the file of expected services.</source>
        <translation>请检查该服务的进程和主机，以及它在预期服务文件中的条目。</translation>
    </message>
    <message>
        <source>Check the logs of the instances that report a failure.</source>
        <translation>请检查报告故障的实例的日志。</translation>
    </message>
    <message>
        <source>Reduce the load, or start more instances.</source>
        <translation>请降低负载，或启动更多实例。</translation>
    </message>
    <message>
        <source>Check its processes and hosts. If it was retired: Accept as normal (dismiss). If it is a job: Comes and goes (expect --optional).</source>
        <translation>请检查其进程和主机。如果已下线：视为正常（dismiss）。如果是任务：时有时无（expect --optional）。</translation>
    </message>
    <message>
        <source>Start replacements. If the loss was intended: Accept as normal (dismiss).</source>
        <translation>请启动替代实例。如果是有意为之：视为正常（dismiss）。</translation>
    </message>
    <message>
        <source>Use Set weight to give an instance a weight above 0.</source>
        <translation>请使用“设置权重”为某个实例设置大于 0 的权重。</translation>
    </message>
    <message>
        <source>Check that its processes run, and register a valid document and address. If they are drained, use Undrain.</source>
        <translation>请检查其进程是否在运行，并且注册了有效的文档和地址。如果已摘流，请使用“恢复流量”。</translation>
    </message>
    <message>
        <source>Check its processes and hosts. If it was retired, use &quot;Accept as normal&quot;. If it is a job, use &quot;Comes and goes&quot;.</source>
        <translation>请检查其进程和主机。如果它已下线，请使用“视为正常”。如果它是任务，请使用“时有时无”。</translation>
    </message>
    <message>
        <source>Start more instances, or lower the minimum with &quot;Must run&quot;.</source>
        <translation>请启动更多实例，或通过“必须运行”降低最少实例数。</translation>
    </message>
    <message>
        <source>Start replacements. If the loss was intended, use &quot;Accept as normal&quot;.</source>
        <translation>请启动替代实例。如果这是预期的，请使用“视为正常”。</translation>
    </message>
    <message>
        <source>Correct or delete the broken record at or below its name.</source>
        <translation>请更正或删除该名称或其下级名称中损坏的记录。</translation>
    </message>
    <message>
        <source>Deregistered at %1. It had %2.</source>
        <translation>已于 %1 注销。原有 %2。</translation>
    </message>
    <message>
        <source>Check its processes and hosts, or change the team&apos;s minimum with expect --share.</source>
        <translation>请检查它的进程和主机，或用 expect --share 更改团队的最小值。</translation>
    </message>
    <message>
        <source>Check its processes and hosts, or change the team&apos;s minimum with &quot;Must run&quot;.</source>
        <translation>请检查它的进程和主机，或用“必须运行”更改团队的最小值。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HeldPanel</name>
    <message>
        <source>Pause heart&amp;beat</source>
        <translation>暂停心跳(&amp;B)</translation>
    </message>
    <message>
        <source>My registrations</source>
        <translation>我的注册</translation>
    </message>
    <message>
        <source>Resume heart&amp;beat</source>
        <translation>恢复心跳(&amp;B)</translation>
    </message>
    <message>
        <source>You have no registrations</source>
        <translation>你还没有注册实例</translation>
    </message>
    <message>
        <source>Instances you register are kept alive while this cluster&apos;s tab is open. Pause a heartbeat to see how clients handle a crash.</source>
        <translation>只要此集群的标签页保持打开，你注册的实例就会被保活。暂停心跳可观察客户端如何应对崩溃。</translation>
    </message>
    <message>
        <source>&amp;Leave...</source>
        <translation>注销实例(&amp;L)...</translation>
    </message>
    <message>
        <source>Join...</source>
        <translation>注册实例...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Help</name>
    <message>
        <source>Usage: %1</source>
        <translation>用法：%1</translation>
    </message>
    <message>
        <source>Options:</source>
        <translation>选项：</translation>
    </message>
    <message>
        <source>Usage: etcd-registry [options] COMMAND ...</source>
        <translation>用法：etcd-registry [options] COMMAND ...</translation>
    </message>
    <message>
        <source>Register, discover and monitor services in etcd.</source>
        <translation>在 etcd 中注册、发现和监控服务。</translation>
    </message>
    <message>
        <source>Commands:</source>
        <translation>命令：</translation>
    </message>
    <message>
        <source>%1 (alias: %2)</source>
        <translation>%1（别名：%2）</translation>
    </message>
    <message>
        <source>Global options (for command options, see etcd-registry help COMMAND):</source>
        <translation>全局选项（命令的选项见 etcd-registry help COMMAND）：</translation>
    </message>
    <message>
        <source>Connection string:</source>
        <translation>连接字符串：</translation>
    </message>
    <message>
        <source>Connection options:</source>
        <translation>连接选项：</translation>
    </message>
    <message>
        <source>Exit status:</source>
        <translation>退出状态：</translation>
    </message>
    <message>
        <source>Examples:</source>
        <translation>示例：</translation>
    </message>
    <message>
        <source>Service names:</source>
        <translation>服务名称：</translation>
    </message>
    <message>
        <source>A plain name such as orders means the service in the connection&apos;s namespace, below its layout&apos;s usual prefix. For another, write a path such as native/staging/orders. join takes NAME literally.</source>
        <translation>普通名称（如 orders）指连接的命名空间中、其布局常用前缀下的服务。要选择其他服务，请写路径，如 native/staging/orders。join 按字面使用 NAME。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::History</name>
    <message>
        <source>%1 is not recorded: its instances do not fit into the history. Raise the maximum size in the settings.</source>
        <translation>未记录 %1：历史记录容纳不下其实例。请在设置中调高大小上限。</translation>
    </message>
    <message>
        <source>%1 is not recorded: its instances are too many for a history in memory. Keep it on disk in the settings.</source>
        <translation>未记录 %1：其实例过多，内存中的历史记录容纳不下。请在设置中改为保存到磁盘。</translation>
    </message>
    <message>
        <source>%1: past events could not be read. %2</source>
        <translation>%1：无法读取过去的事件。%2</translation>
    </message>
    <message>
        <source>The cluster has not reached %1 yet.</source>
        <translation>集群尚未到达 %1。</translation>
    </message>
    <message>
        <source>%1 is in the v2 store, which has other revisions. Add api=v2 or api=v3 to the connection.</source>
        <translation>%1 位于 v2 存储中，其修订版本与 v3 不同。请在连接中添加 api=v2 或 api=v3。</translation>
    </message>
    <message>
        <source>A full replay makes etcd scan about %1 for each registry, and again for every 1,000 events. Each scan blocks all writes, for several seconds per gigabyte, so leases of healthy instances can expire.</source>
        <translation>完整重放会使 etcd 为每个注册中心扫描约 %1 的数据，且每 1,000 个事件再扫描一次。每次扫描都会阻塞所有写入，每 GB 需要数秒，因此健康实例的租约可能过期。</translation>
    </message>
    <message>
        <source>%1 is too large for its past to be read.</source>
        <translation>%1 过大，无法读取其历史。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistoryEvent</name>
    <message>
        <source>they have not been read from etcd yet</source>
        <translation>尚未从 etcd 读取</translation>
    </message>
    <message>
        <source>etcd has compacted them</source>
        <translation>etcd 已将其压缩</translation>
    </message>
    <message>
        <source>the cluster was restored from a backup or rebuilt</source>
        <translation>集群曾从备份恢复或被重建</translation>
    </message>
    <message>
        <source>the v2 API keeps too few to replay them</source>
        <translation>v2 API 保留的事件太少，无法回放</translation>
    </message>
    <message>
        <source>reading them would put too much load on etcd</source>
        <translation>读取它们会给 etcd 带来过大的负载</translation>
    </message>
    <message>
        <source>the size or age limit in the settings deleted them</source>
        <translation>已因设置中的大小或时间上限被删除</translation>
    </message>
    <message>
        <source>%1: events may be missing: %2.</source>
        <translation>%1：可能缺少事件：%2。</translation>
    </message>
    <message>
        <source>%1: events up to revision %2 are missing: %3.</source>
        <translation>%1：缺少修订版本 %2 及之前的事件：%3。</translation>
    </message>
    <message>
        <source>%1: events of revisions %2 to %3 may be missing: %4.</source>
        <translation>%1：可能缺少修订版本 %2 到 %3 的事件：%4。</translation>
    </message>
    <message>
        <source>%1 changed</source>
        <translation>%1 已变更</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>etcd did not confirm that it delivered all of them</source>
        <translation>etcd 未确认已全部送达</translation>
    </message>
    <message>
        <source>%1 registries</source>
        <translation>%1 个注册中心</translation>
    </message>
    <message>
        <source>%1 (v2)</source>
        <translation>%1（v2）</translation>
    </message>
    <message>
        <source>Changes of documents are missing in %1</source>
        <translation>%1 缺少文档变更</translation>
    </message>
    <message>
        <source>Events may be missing in %1</source>
        <translation>%1 可能缺少事件</translation>
    </message>
    <message>
        <source>%1: the size limit in the settings deleted changes of documents up to revision %2, but no join or departure.</source>
        <translation>%1：设置中的大小上限删除了截至修订版本 %2 的文档变更，但未删除任何注册或消失事件。</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>已持续 %1</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>仍在持续</translation>
    </message>
    <message>
        <source>no recovery seen</source>
        <translation>未见恢复</translation>
    </message>
    <message>
        <source>at most %1</source>
        <translation>至多 %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>自 %1 起</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
    <message>
        <source>%1; ended %2</source>
        <translation>%1；结束于%2</translation>
    </message>
    <message>
        <source>No incident is known, but part of this period is missing</source>
        <translation>没有已知故障，但此时段的记录不完整</translation>
    </message>
    <message>
        <source>No incidents in this period</source>
        <translation>此时段内没有故障</translation>
    </message>
    <message>
        <source>This period has too many events, so incidents before %1 are missing. Filter by service to see them.</source>
        <translation>此时段的事件过多，因此缺少 %1 之前的故障。按服务筛选即可查看。</translation>
    </message>
    <message>
        <source>%1 (and %2 earlier changes of the same fields)</source>
        <translation>%1（相同字段此前另有 %2 次变更）</translation>
    </message>
    <message>
        <source>%1 min %2 s</source>
        <translation>%1 分 %2 秒</translation>
    </message>
    <message>
        <source>the shared history does not have them</source>
        <translation>共享历史中没有这些事件</translation>
    </message>
    <message>
        <source>%1: the shared history lacks changes of documents up to revision %2, but no join or departure.</source>
        <translation>%1：共享历史缺少修订版本 %2 及之前的文档变更，但不缺少加入或离开事件。</translation>
    </message>
    <message>
        <source>only in fields that are not shared</source>
        <translation>仅涉及未共享的字段</translation>
    </message>
    <message>
        <source>From the shared history. The other fields are not shared.</source>
        <translation>来自共享历史，其他字段未共享。</translation>
    </message>
    <message>
        <source>%1 changed: %2</source>
        <translation>%1 已变更：%2</translation>
    </message>
    <message>
        <source>The first key to expire had its last heartbeat at %1, one TTL earlier.</source>
        <translation>最先过期的键的最后一次心跳在 %1，即一个 TTL 之前。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistoryFile</name>
    <message>
        <source>The history folder %1 can&apos;t be created. Select another folder in the settings.</source>
        <translation>无法创建历史记录文件夹 %1。请在设置中另选文件夹。</translation>
    </message>
    <message>
        <source>The history %1 can&apos;t be created. Check the free disk space and the permissions.</source>
        <translation>无法创建历史记录 %1。请检查可用磁盘空间和权限。</translation>
    </message>
    <message>
        <source>%1 is not a history of this program and was left as it is. Move the file away.</source>
        <translation>%1 不是本程序的历史记录，文件保持原样。请移走该文件。</translation>
    </message>
    <message>
        <source>A newer release wrote the history in %1, which was left as it is. Upgrade this program, or move the file away.</source>
        <translation>%1 中的历史记录由更新的版本写入，文件保持原样。请升级本程序，或移走该文件。</translation>
    </message>
    <message>
        <source>its end is missing</source>
        <translation>文件末尾缺失</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistoryReader</name>
    <message>
        <source>%1: the history does not cover %2.</source>
        <translation>%1：历史记录未涵盖 %2。</translation>
    </message>
    <message>
        <source>%1: nothing was recording at %2, and etcd stores no times. The registry went from revision %3 to %4 %5.</source>
        <translation>%1：%2 时没有在记录，而 etcd 不存储时间。注册中心从修订版本 %3 变为 %4（%5）。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1: the history does not cover %2. Nearest recorded revisions: %3.</source>
        <translation>%1：历史记录未涵盖 %2。最接近的已记录修订版本：%3。</translation>
    </message>
    <message>
        <source>%1: the state at %2 is not known, because this machine&apos;s clock was set back.</source>
        <translation>%1：本机时钟曾被回拨，因此无法确定 %2 的状态。</translation>
    </message>
    <message>
        <source>%1: the size limit in the settings has deleted the documents of %2. They are complete after revision %3.</source>
        <translation>%1：设置中的大小上限已删除 %2 的文档。修订版本 %3 之后的文档是完整的。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistorySharer</name>
    <message>
        <source>etcd has a space alarm. Compact and defragment it, and disarm the alarm.</source>
        <translation>etcd 存在空间告警。请对其压缩并整理碎片，然后解除告警。</translation>
    </message>
    <message>
        <source>etcd&apos;s database is over 80 % of its quota. Compact and defragment it.</source>
        <translation>etcd 的数据库已超过配额的 80%。请对其压缩并整理碎片。</translation>
    </message>
    <message>
        <source>%1 Grant the user read and write access to the v3 prefix %2.</source>
        <translation>%1请授予该用户对 v3 前缀 %2 的读写权限。</translation>
    </message>
    <message>
        <source>%1 A shared history needs etcd&apos;s v3 API.</source>
        <translation>%1共享历史需要 etcd 的 v3 API。</translation>
    </message>
    <message>
        <source>The history is not being shared. %1</source>
        <translation>历史目前未被共享。%1</translation>
    </message>
    <message>
        <source>32 MiB were written since etcd&apos;s last compaction, and only a compaction frees them. Run etcdctl compact, or start etcd with --auto-compaction-retention.</source>
        <translation>自 etcd 上次压缩以来已写入 32 MiB，只有压缩才能释放这些空间。请运行 etcdctl compact，或使用 --auto-compaction-retention 启动 etcd。</translation>
    </message>
    <message>
        <source>The key %1 has no lease. Delete it.</source>
        <translation>键 %1 没有租约。请将其删除。</translation>
    </message>
    <message>
        <source>A recorder on %1 is sharing the history. This one takes over when it stops.</source>
        <translation>%1 上的记录程序正在共享历史。它停止后，本程序将接管。</translation>
    </message>
    <message>
        <source>%1 is not shared, because it needs a login in v2, and v3 needs none. Enable authentication in v3.</source>
        <translation>%1 未被共享，因为它在 v2 中需要登录，而 v3 不需要。请在 v3 中启用身份验证。</translation>
    </message>
    <message>
        <source>Sharing the history in etcd, below %1.</source>
        <translation>正在 etcd 中共享历史，位于 %1 之下。</translation>
    </message>
    <message>
        <source>%1 is not shared, because the recorder on %2 does not share all of it. Check that recorder&apos;s log, or stop it.</source>
        <translation>%1 未被共享，因为 %2 上的记录程序没有共享其全部内容。请查看该记录程序的日志，或将其停止。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistoryStore</name>
    <message>
        <source>The history is not open yet. Try again when the cluster is connected.</source>
        <translation>历史记录尚未打开。请在连接集群后重试。</translation>
    </message>
    <message>
        <source>Only the latest %1 of %2 old journal entries fit the size and age limits of the history. All remain in the .jsonl files in %3.</source>
        <translation>受历史的大小和保留期限限制，%2 条旧日志中只保留了最近的 %1 条。全部条目仍在 %3 的 .jsonl 文件中。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::HistoryView</name>
    <message>
        <source>History</source>
        <translation>历史</translation>
    </message>
    <message>
        <source>Export...</source>
        <translation>导出...</translation>
    </message>
    <message>
        <source>Export history</source>
        <translation>导出历史记录</translation>
    </message>
    <message>
        <source>Markdown (*.md)</source>
        <translation>Markdown (*.md)</translation>
    </message>
    <message>
        <source>Waiting for the cluster...</source>
        <translation>正在等待集群...</translation>
    </message>
    <message>
        <source>Reading past events from etcd...</source>
        <translation>正在从 etcd 读取过去的事件...</translation>
    </message>
    <message>
        <source>Not kept on disk</source>
        <translation>未保存到磁盘</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>Events may be missing</source>
        <translation>可能缺少事件</translation>
    </message>
    <message>
        <source>Exported the history to %1.</source>
        <translation>已将历史记录导出到 %1。</translation>
    </message>
    <message>
        <source>Some past events were not read from etcd.</source>
        <translation>部分历史事件未从 etcd 读取。</translation>
    </message>
    <message>
        <source>Replay all events...</source>
        <translation>重放全部事件...</translation>
    </message>
    <message>
        <source>Full replay</source>
        <translation>完整重放</translation>
    </message>
    <message>
        <source>Replay all past events of %1?</source>
        <translation>重放 %1 的全部历史事件？</translation>
    </message>
    <message>
        <source>&amp;Replay all events</source>
        <translation>重放全部事件(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>Plain text (*.txt)</source>
        <translation>纯文本 (*.txt)</translation>
    </message>
    <message>
        <source>No incident matches the filter</source>
        <translation>没有符合筛选条件的故障</translation>
    </message>
    <message>
        <source>%1, up to %2</source>
        <translation>%1，截至 %2</translation>
    </message>
    <message>
        <source>%1, only for %2</source>
        <translation>%1，仅限 %2</translation>
    </message>
    <message>
        <source>HTML (*.html)</source>
        <translation>HTML (*.html)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Holding</name>
    <message>
        <source>This client no longer keeps the registration alive.</source>
        <translation>本客户端不再为此注册保活。</translation>
    </message>
    <message>
        <source>This edit would change the URL of %1, and therefore its key. Deregister the instance and register a new one.</source>
        <translation>此编辑会改变 %1 的 URL，进而改变它的键。请注销该实例并注册一个新实例。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Http2Connection</name>
    <message>
        <source>the node ended the call (%1)</source>
        <translation>节点终止了调用（%1）</translation>
    </message>
    <message>
        <source>the HTTP/2 handshake timed out</source>
        <translation>HTTP/2 握手超时</translation>
    </message>
    <message>
        <source>the server supports only HTTP/1.1</source>
        <translation>服务器只支持 HTTP/1.1</translation>
    </message>
    <message>
        <source>the connection has run out of stream IDs</source>
        <translation>连接的流 ID 已耗尽</translation>
    </message>
    <message>
        <source>the watch&apos;s connection has been silent for %1 s</source>
        <translation>监听连接已有 %1 秒没有数据</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::IncidentList</name>
    <message>
        <source>Incidents</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>%L1 times, a service was gone and came back while nothing was recording</source>
        <translation>无人记录期间，服务消失后又恢复，共 %L1 次</translation>
    </message>
    <message>
        <source>%L1 gaps in which events may be missing</source>
        <translation>%L1 个可能缺少事件的缺口</translation>
    </message>
    <message>
        <source>Reason: %1</source>
        <translation>原因：%1</translation>
    </message>
    <message>
        <source>%L1 times, etcd could not be observed</source>
        <translation>%L1 次无法观察 etcd</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::IncidentTable</name>
    <message>
        <source>Question</source>
        <translation>待确认项</translation>
    </message>
    <message>
        <source>Open incident</source>
        <translation>未结束的故障</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>持续</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>What is wrong</source>
        <translation>问题所在</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>开始于</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>expanded</source>
        <translation>已展开</translation>
    </message>
    <message>
        <source>collapsed</source>
        <translation>已折叠</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InspectDialog</name>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Inspect %1</source>
        <translation>检视 %1</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Changed in etcd meanwhile</source>
        <translation>期间在 etcd 中发生的更改</translation>
    </message>
    <message>
        <source>Changes by another client</source>
        <translation>其他客户端的更改</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>撤销</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>保存</translation>
    </message>
    <message>
        <source>Edit %1 on %2</source>
        <translation>编辑 %2 上的 %1</translation>
    </message>
    <message>
        <source>Saving...</source>
        <translation>正在保存...</translation>
    </message>
    <message>
        <source>&amp;Save in production...</source>
        <translation>保存到生产环境(&amp;S)...</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>The value is in hexadecimal.</source>
        <translation>该值以十六进制显示。</translation>
    </message>
    <message>
        <source>Enter pairs of hexadecimal digits.</source>
        <translation>请输入成对的十六进制数字。</translation>
    </message>
    <message>
        <source>The value is no longer valid JSON: %1.</source>
        <translation>该值已不再是有效的 JSON：%1。</translation>
    </message>
    <message>
        <source>Line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>%L1 bytes → %L2 bytes</source>
        <translation>%L1 字节 → %L2 字节</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>follow the address</source>
        <translation>随地址更改</translation>
    </message>
    <message>
        <source>The instance moves to %1, under a new key.</source>
        <translation>实例将移动到 %1，并使用新的键。</translation>
    </message>
    <message>
        <source>Saved. %1</source>
        <translation>已保存。%1</translation>
    </message>
    <message>
        <source>Nothing was saved, because another client wrote this key meanwhile. Saving again replaces its version with yours: copy over what you want to keep.</source>
        <translation>未保存，因为其他客户端在此期间写入了此键。再次保存会用你的版本替换它的版本：请先把想保留的内容复制过来。</translation>
    </message>
    <message>
        <source>Nothing was saved, because another client wrote this key meanwhile. The editor now has its version with your changes. Check them, and save again.</source>
        <translation>未保存任何内容，因为另一个客户端在此期间写入了此键。编辑器现在显示的是它的版本加上你的更改。请检查后再次保存。</translation>
    </message>
    <message>
        <source>Not saved. %1</source>
        <translation>未保存。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceColumns</name>
    <message>
        <source>%1 (does not fit)</source>
        <comment>a column</comment>
        <translation>%1（放不下）</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>列</translation>
    </message>
    <message>
        <source>Columns from the document</source>
        <translation>来自文档的列</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceComparison</name>
    <message>
        <source>%L1 other values</source>
        <translation>其他 %L1 个值</translation>
    </message>
    <message>
        <source>not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>not drained or broken</source>
        <translation>未摘流且未损坏</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceDelegate</name>
    <message>
        <source>yours</source>
        <translation>你的</translation>
    </message>
    <message>
        <source>Resume</source>
        <translation>恢复</translation>
    </message>
    <message>
        <source>test</source>
        <translation>测试</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceFacts</name>
    <message>
        <source>none (v2 sets a TTL per key)</source>
        <translation>无（v2 为每个键单独设置 TTL）</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>%1 (%2 in etcdctl)</source>
        <translation>%1（etcdctl 中为 %2）</translation>
    </message>
    <message>
        <source>created %1, changed %2</source>
        <translation>创建版本 %1，修改版本 %2</translation>
    </message>
    <message>
        <source>not known yet</source>
        <translation>尚未得知</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>none (no TTL)</source>
        <translation>无（没有 TTL）</translation>
    </message>
    <message>
        <source>not known yet; measured while the instance is visible</source>
        <translation>尚未得知；实例可见时才会测量</translation>
    </message>
    <message>
        <source>%1 per minute, every %2</source>
        <translation>每分钟 %1 次，间隔 %2</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Expected key</source>
        <translation>预期的键</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Expires in</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>Loaded</source>
        <translation>加载于</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>%1, when this app connected</source>
        <translation>%1，即本应用连接时</translation>
    </message>
    <message>
        <source>not since this app connected</source>
        <translation>本应用连接以来未变更</translation>
    </message>
    <message>
        <source>not since it joined</source>
        <translation>注册以来未变更</translation>
    </message>
    <message>
        <source>Registered by</source>
        <translation>注册方</translation>
    </message>
    <message>
        <source>this app</source>
        <translation>本应用</translation>
    </message>
    <message>
        <source>external client</source>
        <translation>外部客户端</translation>
    </message>
    <message>
        <source>First seen</source>
        <translation>首次发现</translation>
    </message>
    <message>
        <source>Last changed</source>
        <translation>上次变更</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <translation>端点</translation>
    </message>
    <message>
        <source>Time to live: etcd deletes the key after this long without a heartbeat.</source>
        <translation>存活时间：超过这段时间没有心跳，etcd 就会删除该键。</translation>
    </message>
    <message>
        <source>Periodic TTL renewals, sent by the client that registered the instance.</source>
        <translation>定期的 TTL 续期，由注册该实例的客户端发送。</translation>
    </message>
    <message>
        <source>With the v3 API, the TTL that one or more keys share.</source>
        <translation>在 v3 API 中，由一个或多个键共用的 TTL。</translation>
    </message>
    <message>
        <source>Expired.</source>
        <translation>已过期。</translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>已于 %1 前过期</translation>
    </message>
    <message>
        <source>Left the registry.</source>
        <translation>已注销。</translation>
    </message>
    <message>
        <source>Left or expired.</source>
        <translation>已注销或已过期。</translation>
    </message>
    <message>
        <source>Lease ID</source>
        <translation>租约 ID</translation>
    </message>
    <message>
        <source>%1, TTL %2</source>
        <translation>%1，TTL %2</translation>
    </message>
    <message>
        <source>Failed, and was deregistered.</source>
        <translation>已失败并被注销。</translation>
    </message>
    <message>
        <source>another program, as a test</source>
        <translation>另一个程序（测试）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceFilter</name>
    <message>
        <source>Invalid regular expression %1: %2.</source>
        <translation>无效的正则表达式 %1：%2。</translation>
    </message>
    <message>
        <source>The regular expression /%1/ takes too long. Avoid nested repetition, such as (.*)*.</source>
        <translation>正则表达式 /%1/ 耗时过长。请避免 (.*)* 这样的嵌套重复。</translation>
    </message>
    <message>
        <source>Leave out %1: all terms must match anyway.</source>
        <translation>请去掉 %1：所有条件本来就必须同时满足。</translation>
    </message>
    <message>
        <source>For alternatives, write /a|b/ or field:/a|b/.</source>
        <translation>如需匹配其中之一，请写 /a|b/ 或 字段:/a|b/。</translation>
    </message>
    <message>
        <source>To exclude matches, write !%1.</source>
        <translation>如需排除，请写 !%1。</translation>
    </message>
    <message>
        <source>* is not a wildcard. Leave it out, or write a regular expression such as /a.*b/.</source>
        <translation>* 不是通配符。请去掉它，或使用 /a.*b/ 这样的正则表达式。</translation>
    </message>
    <message>
        <source>Write field:value without spaces.</source>
        <translation>请写成 字段:值，中间不要有空格。</translation>
    </message>
    <message>
        <source>%1 is ambiguous: write %2 or %3.</source>
        <translation>%1 有歧义：请写 %2 或 %3。</translation>
    </message>
    <message>
        <source>No instance has the field %1.</source>
        <translation>没有实例具有字段 %1。</translation>
    </message>
    <message>
        <source>*** stands for a hidden secret. Search for another part.</source>
        <translation>*** 代表已隐藏的敏感信息。请搜索其他部分。</translation>
    </message>
    <message>
        <source>&lt; and &gt; do not compare. Write field=value or field!=value.</source>
        <translation>&lt; 和 &gt; 不用于比较。请写 field=value 或 field!=value。</translation>
    </message>
    <message>
        <source>%1 does not match %2, but may be meant to. Separate terms with spaces, and write an exact value as field:&quot;value&quot;.</source>
        <translation>%1 与 %2 不匹配，但本意可能是要匹配。请用空格分隔各条件，并将精确值写成 field:&quot;value&quot;。</translation>
    </message>
    <message>
        <source>%1 resembles the field %2. Correct it, or remove the term %3.</source>
        <translation>%1 与字段 %2 相似。请更正，或删除条件 %3。</translation>
    </message>
    <message>
        <source>%1 can&apos;t exclude anything. Use one of these values: %2.</source>
        <translation>%1 无法排除任何实例。请使用以下值之一：%2。</translation>
    </message>
    <message>
        <source>%1 excludes no instance, but may be meant to. Write one term for each value, and an exact value as field!=&quot;value&quot;.</source>
        <translation>%1 未排除任何实例，但本意可能是要排除。请为每个值各写一个条件，精确值请写成 field!=&quot;value&quot;。</translation>
    </message>
    <message>
        <source>%1 excludes no instance.</source>
        <translation>%1 未排除任何实例。</translation>
    </message>
    <message>
        <source>%1 must name one host, not a list, a network, a login or a URL. To exclude two, write host!=A host!=B. For alternatives, write host:/^(A|B):/.</source>
        <translation>%1 必须指定一台主机，而不是列表、网段、登录名或 URL。要排除两台主机，请写 host!=A host!=B。要匹配其中之一，请写 host:/^(A|B):/。</translation>
    </message>
    <message>
        <source>%1 excludes no instance, but resembles the service %2. Correct it, or remove the term.</source>
        <translation>%1 未排除任何实例，但与服务 %2 相似。请更正或删除该条件。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceList</name>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceModel</name>
    <message>
        <source>%1 Registered by this app.</source>
        <translation>%1 由本应用注册。</translation>
    </message>
    <message>
        <source>&gt; %1</source>
        <translation>&gt; %1</translation>
    </message>
    <message>
        <source>never</source>
        <translation>永不</translation>
    </message>
    <message>
        <source>Time since this app first saw the instance. &gt; means it was registered before this app connected.</source>
        <translation>本应用首次发现该实例以来的时间。&gt; 表示它在本应用连接之前就已注册。</translation>
    </message>
    <message>
        <source>Time until the instance expires, unless a heartbeat renews it.</source>
        <translation>若没有心跳续期，实例距过期的时间。</translation>
    </message>
    <message>
        <source>Time since the last heartbeat.</source>
        <translation>距上次心跳的时间。</translation>
    </message>
    <message>
        <source>The etcd API used for the key. v2 and v3 have separate keyspaces.</source>
        <translation>该键使用的 etcd API。v2 和 v3 的键空间相互独立。</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Seen for</source>
        <translation>观察时长</translation>
    </message>
    <message>
        <source>Expires in</source>
        <translation>剩余时间</translation>
    </message>
    <message>
        <source>Last heartbeat</source>
        <translation>上次心跳</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Left or expired. The row is removed when the pointer leaves the table.</source>
        <translation>已注销或已过期。指针离开表格后此行会被移除。</translation>
    </message>
    <message>
        <source>Paused, expired</source>
        <translation>已暂停，已过期</translation>
    </message>
    <message>
        <source>Your registration has expired. Resume its heartbeat to register it again.</source>
        <translation>你的注册已过期。恢复其心跳即可重新注册。</translation>
    </message>
    <message>
        <source>%1, %2, paused, expired, registered by this app</source>
        <translation>%1，%2，已暂停，已过期，由本应用注册</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>%1, %2, removed</source>
        <translation>%1，%2，已移除</translation>
    </message>
    <message>
        <source>lost</source>
        <translation>已丢失</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstancePanel</name>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Clear the &amp;filter</source>
        <translation>清除筛选(&amp;F)</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Filtering…</source>
        <translation>正在筛选…</translation>
    </message>
    <message>
        <source>Press Escape in the filter to cancel.</source>
        <translation>在筛选框中按 Esc 可取消。</translation>
    </message>
    <message>
        <source>Invalid filter</source>
        <translation>筛选条件无效</translation>
    </message>
    <message>
        <source>The filter hides %1.</source>
        <translation>筛选隐藏了 %1。</translation>
    </message>
    <message>
        <source>Nothing matches the filter</source>
        <translation>没有符合筛选条件的内容</translation>
    </message>
    <message>
        <source>No instances on this host</source>
        <translation>此主机上没有实例</translation>
    </message>
    <message>
        <source>It had instances of %1. Open a service to see what is known.</source>
        <translation>它曾有 %1 的实例。打开一个服务可查看已知情况。</translation>
    </message>
    <message>
        <source>No instance of %1</source>
        <translation>%1 没有实例</translation>
    </message>
    <message>
        <source>Filter stopped</source>
        <translation>筛选已停止</translation>
    </message>
    <message>
        <source>These services are inferred from their keys, and read-only. You can correct and save the layout.</source>
        <translation>这些服务是根据键推断的，且为只读。你可以更正并保存布局。</translation>
    </message>
    <message>
        <source>Review the layout...</source>
        <translation>检查布局...</translation>
    </message>
    <message>
        <source>Other services match: select one in the tree.</source>
        <translation>其他服务有匹配项：请在服务树中选择。</translation>
    </message>
    <message>
        <source>Nothing here matches the filter</source>
        <translation>此处没有符合筛选条件的内容</translation>
    </message>
    <message>
        <source>No instance is registered. New instances appear here when they join.</source>
        <translation>没有已注册的实例。新实例注册后会显示在这里。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::InstanceState</name>
    <message>
        <source>its value is not a JSON object, or is nested too deeply, so clients can&apos;t read it.</source>
        <translation>其值不是 JSON 对象或嵌套过深，客户端无法读取。</translation>
    </message>
    <message>
        <source>its key is not &lt;namespace&gt;/&lt;service&gt;/&lt;sha1&gt;.</source>
        <translation>其键不符合 &lt;namespace&gt;/&lt;service&gt;/&lt;sha1&gt; 的格式。</translation>
    </message>
    <message>
        <source>clients can&apos;t read it: a field is missing, has the wrong type, or does not match the key.</source>
        <translation>客户端无法读取：有字段缺失、类型错误或与键不匹配。</translation>
    </message>
    <message>
        <source>its key does not match its name and URL.</source>
        <translation>其键与名称和 URL 不匹配。</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>No TTL</source>
        <translation>无 TTL</translation>
    </message>
    <message>
        <source>Late</source>
        <translation>心跳延迟</translation>
    </message>
    <message>
        <source>Expiring</source>
        <translation>即将过期</translation>
    </message>
    <message>
        <source>Broken</source>
        <translation>损坏</translation>
    </message>
    <message>
        <source>Drained</source>
        <translation>已摘流</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>Heartbeats arrive on time.</source>
        <translation>心跳按时到达。</translation>
    </message>
    <message>
        <source>The instance never expires, even if its owner has crashed.</source>
        <translation>即使注册方已崩溃，该实例也永不过期。</translation>
    </message>
    <message>
        <source>A heartbeat is overdue, based on the instance&apos;s usual interval.</source>
        <translation>按该实例通常的间隔，心跳已经逾期。</translation>
    </message>
    <message>
        <source>A heartbeat is overdue, and less than a fifth of the TTL remains.</source>
        <translation>心跳已逾期，且剩余 TTL 不足五分之一。</translation>
    </message>
    <message>
        <source>Clients can&apos;t read the value, or expect it under a different key.</source>
        <translation>客户端无法读取该值，或预期它位于另一个键下。</translation>
    </message>
    <message>
        <source>It is registered, but its framework sends it no traffic.</source>
        <translation>它已注册，但其框架不向它发送流量。</translation>
    </message>
    <message>
        <source>Its lease has not been checked recently, so it may be late.</source>
        <translation>其租约最近未被检查，心跳可能已延迟。</translation>
    </message>
    <message>
        <source>Unknown since %1. Last seen: %2.</source>
        <translation>自 %1 起未知。最后的状态：%2。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>no longer registered. Showing its last known value.</source>
        <translation>已不再注册。显示的是最后已知的值。</translation>
    </message>
    <message>
        <source>it gets no traffic (%1).</source>
        <translation>它不接收流量（%1）。</translation>
    </message>
    <message>
        <source>it may be late.</source>
        <translation>心跳可能已延迟。</translation>
    </message>
    <message>
        <source>a parent directory expires in %1, which deletes this key regardless of heartbeats.</source>
        <translation>上级目录将在 %1后过期，届时无论有无心跳，此键都会被删除。</translation>
    </message>
    <message>
        <source>it never expires and stays registered until it is deleted.</source>
        <translation>它永不过期，会保持注册直到被删除。</translation>
    </message>
    <message>
        <source>this app is not sending heartbeats; the instance will expire.</source>
        <translation>本应用未发送心跳；实例将会过期。</translation>
    </message>
    <message>
        <source>remaining TTL not known yet.</source>
        <translation>剩余 TTL 尚未得知。</translation>
    </message>
    <message>
        <source>this app is not sending heartbeats; TTL %1 / about %2.</source>
        <translation>本应用未发送心跳；TTL %1 / 约 %2。</translation>
    </message>
    <message>
        <source>this app is not sending heartbeats; TTL %1 / %2.</source>
        <translation>本应用未发送心跳；TTL %1 / %2。</translation>
    </message>
    <message>
        <source>heartbeat %1 overdue; expires in %2.</source>
        <translation>心跳已逾期 %1；将在 %2后过期。</translation>
    </message>
    <message>
        <source>heartbeat %1 overdue; the TTL has run out.</source>
        <translation>心跳已逾期 %1；TTL 已耗尽。</translation>
    </message>
    <message>
        <source>TTL %1 / about %2.</source>
        <translation>TTL %1 / 约 %2。</translation>
    </message>
    <message>
        <source>TTL %1 / %2.</source>
        <translation>TTL %1 / %2。</translation>
    </message>
    <message>
        <source>%1 Reachable at the last check.</source>
        <translation>%1 上次检查时可达。</translation>
    </message>
    <message>
        <source>unknown since %1, last seen: %2</source>
        <translation>自 %1 起未知，最后的状态：%2</translation>
    </message>
    <message>
        <source>registered by this app</source>
        <translation>由本应用注册</translation>
    </message>
    <message>
        <source>expires in %1 seconds</source>
        <translation>%1 秒后过期</translation>
    </message>
    <message>
        <source>expires in %1</source>
        <translation>%1后过期</translation>
    </message>
    <message>
        <source>1 instance</source>
        <translation>1 个实例</translation>
    </message>
    <message numerus="yes">
        <source>%Ln instances</source>
        <translation>
            <numerusform>%Ln 个实例</numerusform>
        </translation>
    </message>
    <message>
        <source>1 service down</source>
        <translation>1 个服务不可用</translation>
    </message>
    <message numerus="yes">
        <source>%Ln services down</source>
        <translation>
            <numerusform>%Ln 个服务不可用</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 late</source>
        <translation>%1 个心跳延迟</translation>
    </message>
    <message>
        <source>%1 expiring</source>
        <translation>%1 个即将过期</translation>
    </message>
    <message>
        <source>%1 without TTL</source>
        <translation>%1 个无 TTL</translation>
    </message>
    <message>
        <source>%1 broken</source>
        <translation>%1 个损坏</translation>
    </message>
    <message>
        <source>%1 paused</source>
        <translation>%1 个已暂停</translation>
    </message>
    <message>
        <source>%1 drained</source>
        <translation>%1 个已摘流</translation>
    </message>
    <message>
        <source>%1 not checked</source>
        <translation>%1 个未检查</translation>
    </message>
    <message>
        <source>Replaced: this key will expire, but a newer one has its address.</source>
        <translation>已被替代：此键将过期，但已有更新的键使用其地址。</translation>
    </message>
    <message>
        <source>its lease expired %1 ago; etcd has not removed it.</source>
        <translation>其租约已于 %1 前过期；etcd 尚未将其删除。</translation>
    </message>
    <message>
        <source>A lost instance, or a service with no instance in traffic.</source>
        <translation>已丢失的实例，或没有实例接收流量的服务。</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>It is registered, but reports a failure or no longer runs.</source>
        <translation>已注册，但报告了故障或已不再运行。</translation>
    </message>
    <message>
        <source>the key that shows that it runs is missing.</source>
        <translation>缺少表明其正在运行的键。</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 个故障</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>健康</translation>
    </message>
    <message>
        <source>Gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>accepted as permanent. It stays registered until it is deleted.</source>
        <translation>已接受为永久实例。它会一直保持注册，直到被删除。</translation>
    </message>
    <message>
        <source>its address is deleted, but its weight remains, so its share of the requests fails. Undrain it to delete the weight.</source>
        <translation>其地址已删除，但权重仍在，因此分给它的请求会失败。恢复流量即可删除该权重。</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>It is registered, but failed a reachability check, which repeats every minute.</source>
        <translation>已注册，但未通过可达性检查；检查每分钟重复一次。</translation>
    </message>
    <message>
        <source>Unreachable: registered, but it failed the last check, which repeats every minute.</source>
        <translation>不可达：已注册，但未通过上次检查；检查每分钟重复一次。</translation>
    </message>
    <message>
        <source>%L1 unreachable</source>
        <translation>%L1 个不可达</translation>
    </message>
    <message>
        <source>A test registration without heartbeats. It will expire.</source>
        <translation>没有心跳的测试注册。它将会过期。</translation>
    </message>
    <message>
        <source>A service with no instance left, and no evidence of a failure. It is a question.</source>
        <translation>服务已没有实例，且没有故障的证据。这是一个待确认项。</translation>
    </message>
    <message>
        <source>this test registration gets no heartbeats, and will expire.</source>
        <translation>此测试注册没有心跳，将会过期。</translation>
    </message>
    <message>
        <source>test registration</source>
        <translation>测试注册</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JoinDialog</name>
    <message>
        <source>Join</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>Name&amp;space</source>
        <translation>命名空间(&amp;S)</translation>
    </message>
    <message>
        <source>none</source>
        <translation>无</translation>
    </message>
    <message>
        <source>P&amp;rotocol</source>
        <translation>协议(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;TTL</source>
        <translation>&amp;TTL</translation>
    </message>
    <message>
        <source>seconds</source>
        <translation>秒</translation>
    </message>
    <message>
        <source>Heart&amp;beat</source>
        <translation>心跳(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Instances</source>
        <translation>实例数(&amp;I)</translation>
    </message>
    <message>
        <source>on consecutive ports</source>
        <translation>使用连续端口</translation>
    </message>
    <message>
        <source>Writes the key once, without heartbeats. It stays after you quit, until its TTL ends. Clear the TTL to keep it until it is deleted.</source>
        <translation>只写入键一次，不发送心跳。退出后它仍会保留到 TTL 结束。清空 TTL 可使其一直保留到被删除。</translation>
    </message>
    <message>
        <source>Write once and &amp;leave in place</source>
        <translation>只写入一次并保留(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Fields</source>
        <translation>字段(&amp;F)</translation>
    </message>
    <message>
        <source>Additional fields: key=text or key:=json on each line, or a JSON object.</source>
        <translation>附加字段：每行一个 key=text 或 key:=json，或者一个 JSON 对象。</translation>
    </message>
    <message>
        <source>Document</source>
        <translation>文档</translation>
    </message>
    <message>
        <source>Re&amp;gistry</source>
        <translation>注册中心(&amp;G)</translation>
    </message>
    <message>
        <source>Ta&amp;ke over</source>
        <translation>接管(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>default: %1</source>
        <translation>默认：%1</translation>
    </message>
    <message>
        <source>One per line, e.g. version=2.4.1</source>
        <translation>每行一个，如 version=2.4.1</translation>
    </message>
    <message>
        <source>A preview of the key appears here.</source>
        <translation>这里会显示键的预览。</translation>
    </message>
    <message>
        <source>Registered %1 of %2. %3</source>
        <translation>已注册 %2 个中的 %1 个。%3</translation>
    </message>
    <message>
        <source>Required in production.</source>
        <translation>生产环境中必填。</translation>
    </message>
    <message>
        <source>and 1 more on port %1</source>
        <translation>另有 1 个，端口为 %1</translation>
    </message>
    <message numerus="yes">
        <source>and %n more on ports %1-%2</source>
        <translation>
            <numerusform>另有 %n 个，端口为 %1-%2</numerusform>
        </translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>服务(&amp;V)</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>地址(&amp;A)</translation>
    </message>
    <message>
        <source>A host name or IP address. You can also paste host:port or a URL.</source>
        <translation>主机名或 IP 地址。也可以粘贴“主机:端口”或 URL。</translation>
    </message>
    <message>
        <source>port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>端口</translation>
    </message>
    <message>
        <source>&amp;Options</source>
        <translation>选项(&amp;O)</translation>
    </message>
    <message>
        <source>Re-register if &amp;deleted or overwritten</source>
        <translation>被删除或覆盖后重新注册(&amp;D)</translation>
    </message>
    <message>
        <source>Join on &amp;port %1</source>
        <translation>在端口 %1 上注册(&amp;P)</translation>
    </message>
    <message>
        <source>written once</source>
        <translation>只写入一次</translation>
    </message>
    <message>
        <source>kept alive by this app</source>
        <translation>由本应用保活</translation>
    </message>
    <message>
        <source>%1, no TTL, %2</source>
        <translation>%1，无 TTL，%2</translation>
    </message>
    <message>
        <source>%1, TTL %2, %3</source>
        <translation>%1，TTL %2，%3</translation>
    </message>
    <message>
        <source>Clients of %1 will send traffic to this address.</source>
        <translation>%1 的客户端会向此地址发送流量。</translation>
    </message>
    <message>
        <source>Joining (%1 of %2)...</source>
        <translation>正在注册（第 %1 个，共 %2 个）...</translation>
    </message>
    <message>
        <source>Joining...</source>
        <translation>正在注册...</translation>
    </message>
    <message>
        <source>&amp;Join</source>
        <translation>注册实例(&amp;J)</translation>
    </message>
    <message>
        <source>&amp;Join (%1)</source>
        <translation>注册 %1(&amp;J)</translation>
    </message>
    <message>
        <source>&amp;Copy key</source>
        <translation>复制键(&amp;C)</translation>
    </message>
    <message>
        <source>Register an instance on %1</source>
        <translation>在 %1 上注册实例</translation>
    </message>
    <message>
        <source>Register %1 on %2</source>
        <translation>在 %2 上注册 %1</translation>
    </message>
    <message>
        <source>If off, this app stops the heartbeat when an external client deletes or overwrites the key, and keeps that change. It always yields to a client that keeps the key alive.</source>
        <translation>若关闭此项，外部客户端删除或覆盖该键时，本应用会停止心跳并保留该更改。对于为该键保活的客户端，本应用始终让出该键。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JoinLike</name>
    <message>
        <source>%1 is already registered, and would get a double share of the traffic. To change that instance, edit it instead.</source>
        <translation>%1 已注册，再次注册会使它获得双倍流量。要更改该实例，请改用编辑。</translation>
    </message>
    <message>
        <source> (before this app connected at %1)</source>
        <translation>（早于本应用在 %1 连接之时）</translation>
    </message>
    <message>
        <source> (at %1)</source>
        <translation>（于 %1）</translation>
    </message>
    <message>
        <source> (%1)</source>
        <translation>（%1）</translation>
    </message>
    <message>
        <source>An external client already registered this name and URL%1 with a different document%2. Taking over replaces the document, but that client may write it again.</source>
        <translation>外部客户端已注册了此名称和 URL%1，且文档不同%2。接管会替换该文档，但该客户端可能再次写入。</translation>
    </message>
    <message>
        <source>An external client already registered this name and URL%1, with the same document. If you take it over, leaving deletes its key.</source>
        <translation>外部客户端已注册了此名称和 URL%1，且文档相同。接管后，离开时会删除它的键。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JoinPlan</name>
    <message>
        <source>This</source>
        <translation>此值</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Line %1: duplicate field %2.</source>
        <translation>第 %1 行：字段 %2 重复。</translation>
    </message>
    <message>
        <source>Enter a service name.</source>
        <translation>请输入服务名。</translation>
    </message>
    <message>
        <source>A namespace cannot contain . or .. as a path segment.</source>
        <translation>命名空间的路径段不能是“.”或“..”。</translation>
    </message>
    <message>
        <source>The v2 API hides names that start with _, so clients would not find this instance.</source>
        <translation>v2 API 会隐藏以 _ 开头的名称，客户端将找不到此实例。</translation>
    </message>
    <message>
        <source>Outside %1, so the instance will not appear in this tab.</source>
        <translation>不在 %1 之内，因此该实例不会显示在此标签页中。</translation>
    </message>
    <message>
        <source>Enter a port number from 1 to %1.</source>
        <translation>请输入 1 到 %1 之间的端口号。</translation>
    </message>
    <message>
        <source>Only 1 port is available starting at %1.</source>
        <translation>从 %1 开始只有 1 个端口可用。</translation>
    </message>
    <message>
        <source>Only %2 ports are available starting at %1.</source>
        <translation>从 %1 开始只有 %2 个端口可用。</translation>
    </message>
    <message>
        <source>Without a port, all instances would have the same key. Enter the first port.</source>
        <translation>没有端口时，所有实例的键都会相同。请输入起始端口。</translation>
    </message>
    <message>
        <source>The additional fields set host or url, so all instances would have the same key.</source>
        <translation>附加字段设置了 host 或 url，所有实例的键都会相同。</translation>
    </message>
    <message>
        <source>Without a TTL, it stays until it is deleted.</source>
        <translation>没有 TTL 时，它会一直保留到被删除。</translation>
    </message>
    <message>
        <source>At least %1 s.</source>
        <translation>至少 %1 秒。</translation>
    </message>
    <message>
        <source>At most half the TTL (%1 s), so the instance survives one missed heartbeat.</source>
        <translation>最多为 TTL 的一半（%1 秒），这样实例错过一次心跳也不会过期。</translation>
    </message>
    <message>
        <source>Must be between %1 s and %2 s (one year).</source>
        <translation>必须在 %1 秒到 %2 秒（一年）之间。</translation>
    </message>
    <message>
        <source>The minimum TTL with the v3 API is %1 s.</source>
        <translation>v3 API 的最小 TTL 为 %1 秒。</translation>
    </message>
    <message>
        <source>etcd uses whole seconds: rounded up to %1 s.</source>
        <translation>etcd 使用整秒：已向上取整为 %1 秒。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Joining</name>
    <message>
        <source>%1 needs a TTL of at least 1 second.</source>
        <translation>%1 需要至少 1 秒的 TTL。</translation>
    </message>
    <message>
        <source>This client has already registered %1 with this URL. Deregister it first, or choose another port.</source>
        <translation>本客户端已用此 URL 注册了 %1。请先注销它，或另选端口。</translation>
    </message>
    <message>
        <source>The instance was deregistered before its registration completed.</source>
        <translation>实例在注册完成之前已被注销。</translation>
    </message>
    <message>
        <source>%1 is not registered yet, and is waiting for etcd. %2</source>
        <translation>%1 尚未注册，正在等待 etcd。%2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JournalEntry</name>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>this app could not register %1</source>
        <translation>本应用未能注册 %1</translation>
    </message>
    <message>
        <source>this app paused the heartbeat of %1</source>
        <translation>本应用暂停了 %1 的心跳</translation>
    </message>
    <message>
        <source>this app resumed the heartbeat of %1</source>
        <translation>本应用恢复了 %1 的心跳</translation>
    </message>
    <message>
        <source>this app&apos;s heartbeat for %1 failed</source>
        <translation>本应用为 %1 发送心跳失败</translation>
    </message>
    <message>
        <source>this app&apos;s heartbeat for %1 recovered</source>
        <translation>本应用为 %1 发送的心跳已恢复</translation>
    </message>
    <message>
        <source>%1 expired because no heartbeat from this app reached etcd</source>
        <translation>%1 已过期，因为本应用的心跳未能到达 etcd</translation>
    </message>
    <message>
        <source>%1 was missing and was re-registered by this app</source>
        <translation>%1 曾丢失，已由本应用重新注册</translation>
    </message>
    <message>
        <source>the heartbeat for %1 was not sent in time: this machine was asleep or overloaded</source>
        <translation>%1 的心跳未能及时发送：本机曾休眠或负载过高</translation>
    </message>
    <message>
        <source>an external client deleted or overwrote the key of %1; re-registering</source>
        <translation>外部客户端删除或覆盖了 %1 的键；正在重新注册</translation>
    </message>
    <message>
        <source>an external client deleted or overwrote the key of %1; this app will not re-register it</source>
        <translation>外部客户端删除或覆盖了 %1 的键；本应用不会重新注册</translation>
    </message>
    <message>
        <source>this app could not deregister %1, which will expire after its TTL</source>
        <translation>本应用未能注销 %1，它将在 TTL 结束后过期</translation>
    </message>
    <message>
        <source>a delayed write restored %1; this app deregistered it again</source>
        <translation>一次延迟的写入恢复了 %1；本应用已再次将其注销</translation>
    </message>
    <message>
        <source>the directory of %1 expired or was deleted; re-registering</source>
        <translation>%1 的目录已过期或被删除；正在重新注册</translation>
    </message>
    <message>
        <source>write conflict on %1: this app and another process write different documents to its key</source>
        <translation>%1 发生写冲突：本应用和另一个进程向其键写入不同的文档</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 不可达</translation>
    </message>
    <message>
        <source>%1 is reachable again</source>
        <translation>%1 已恢复可达</translation>
    </message>
    <message>
        <source>%1 elected leader</source>
        <translation>%1 当选为 Leader</translation>
    </message>
    <message>
        <source>1 change</source>
        <translation>1 个变更</translation>
    </message>
    <message numerus="yes">
        <source>%Ln changes</source>
        <translation>
            <numerusform>%Ln 个变更</numerusform>
        </translation>
    </message>
    <message>
        <source>connected to %1</source>
        <translation>已连接到 %1</translation>
    </message>
    <message>
        <source>connected to %1; loaded 1 instance</source>
        <translation>已连接到 %1；加载了 1 个实例</translation>
    </message>
    <message numerus="yes">
        <source>connected to %1; loaded %Ln instances</source>
        <translation>
            <numerusform>已连接到 %1；加载了 %Ln 个实例</numerusform>
        </translation>
    </message>
    <message>
        <source>switched to %1</source>
        <translation>已切换到 %1</translation>
    </message>
    <message>
        <source>reloaded all instances from %1; found %2</source>
        <translation>已从 %1 重新加载所有实例；发现 %2</translation>
    </message>
    <message>
        <source>a reload from %1 found %2 that the watch had missed</source>
        <translation>从 %1 重新加载时发现了监听遗漏的 %2</translation>
    </message>
    <message>
        <source>connection lost</source>
        <translation>连接已断开</translation>
    </message>
    <message>
        <source>reconnected to %1; %2 while disconnected</source>
        <translation>已重新连接到 %1；断开期间有 %2</translation>
    </message>
    <message>
        <source>too many watch events; switched to polling %1</source>
        <translation>监听事件过多；已改为轮询 %1</translation>
    </message>
    <message>
        <source>resumed watching %1</source>
        <translation>已恢复监听 %1</translation>
    </message>
    <message>
        <source>polling every 2 s: watch events are delayed, possibly by a buffering proxy</source>
        <translation>每 2 秒轮询一次：监听事件有延迟，可能是代理缓冲所致</translation>
    </message>
    <message>
        <source>quorum lost: instances cannot join, leave or expire</source>
        <translation>已失去法定人数：实例无法注册、注销或过期</translation>
    </message>
    <message>
        <source>quorum restored; %1 during the outage</source>
        <translation>法定人数已恢复；中断期间有 %1</translation>
    </message>
    <message>
        <source>the cluster was rebuilt at the same addresses; reloaded 1 instance from %1</source>
        <translation>集群已在相同地址上重建；从 %1 重新加载了 1 个实例</translation>
    </message>
    <message numerus="yes">
        <source>the cluster was rebuilt at the same addresses; reloaded %Ln instances from %1</source>
        <translation>
            <numerusform>集群已在相同地址上重建；从 %1 重新加载了 %Ln 个实例</numerusform>
        </translation>
    </message>
    <message>
        <source>the journal can&apos;t be written to disk: %1 New entries are kept in memory.</source>
        <translation>无法将事件日志写入磁盘：%1 新条目保留在内存中。</translation>
    </message>
    <message>
        <source>%1 was re-registered by its owner after %2</source>
        <translation>%1 在 %2后被其注册方重新注册</translation>
    </message>
    <message>
        <source>%1 joined</source>
        <translation>%1 已注册</translation>
    </message>
    <message>
        <source>%1 joined, TTL %2</source>
        <translation>%1 已注册，TTL 为 %2</translation>
    </message>
    <message>
        <source>%1 joined, without a TTL</source>
        <translation>%1 已注册，无 TTL</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>%1 已注销</translation>
    </message>
    <message>
        <source>%1 left after %2</source>
        <translation>%1 在 %2后注销</translation>
    </message>
    <message>
        <source>%1 expired</source>
        <translation>%1 已过期</translation>
    </message>
    <message>
        <source>%1 expired after %2</source>
        <translation>%1 在 %2后过期</translation>
    </message>
    <message>
        <source>%1 left or expired</source>
        <translation>%1 已注销或过期</translation>
    </message>
    <message>
        <source>%1 left or expired after %2</source>
        <translation>%1 在 %2后注销或过期</translation>
    </message>
    <message>
        <source>%1 missed a heartbeat (expected every %2)</source>
        <translation>%1 错过了一次心跳（预期间隔 %2）</translation>
    </message>
    <message>
        <source>%1 missed a heartbeat</source>
        <translation>%1 错过了一次心跳</translation>
    </message>
    <message>
        <source>%1 rejoined %2 times within 10 minutes</source>
        <translation>%1 在 10 分钟内重新注册了 %2 次</translation>
    </message>
    <message>
        <source>%1: deregistered manually from this app</source>
        <translation>%1：已从本应用手动注销</translation>
    </message>
    <message>
        <source>%1 (this app)</source>
        <translation>%1（本应用）</translation>
    </message>
    <message>
        <source>%1 is in traffic again: its owner or another client ended the drain</source>
        <translation>%1 已重新接收流量：其注册方或其他客户端结束了摘流</translation>
    </message>
    <message>
        <source>%1 lost its edit: its owner or another client overwrote it</source>
        <translation>对 %1 的编辑已失效：被其注册方或其他客户端覆盖</translation>
    </message>
    <message>
        <source>joined</source>
        <translation>注册</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>变更</translation>
    </message>
    <message>
        <source>left</source>
        <translation>注销</translation>
    </message>
    <message>
        <source>expired</source>
        <translation>过期</translation>
    </message>
    <message>
        <source>late</source>
        <translation>心跳延迟</translation>
    </message>
    <message>
        <source>ours</source>
        <translation>本应用</translation>
    </message>
    <message>
        <source>node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>watch</source>
        <translation>监听</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>the departures from %1 were dismissed</source>
        <translation>已忽略 %1 的实例离开</translation>
    </message>
    <message>
        <source>%1 was marked as optional</source>
        <translation>%1 已标记为可选</translation>
    </message>
    <message>
        <source>the minimum of %1 was set to %2</source>
        <translation>%1 的最少实例数已设为 %2</translation>
    </message>
    <message>
        <source>the last answer about %1 was undone</source>
        <translation>已撤销对 %1 的上一次答复</translation>
    </message>
    <message>
        <source>%1 joined with version %2</source>
        <translation>%1 已注册，版本为 %2</translation>
    </message>
    <message>
        <source>%1 changed: %2</source>
        <translation>%1 已变更：%2</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>反复重启</translation>
    </message>
    <message>
        <source>the monitoring of %1 was set to the default</source>
        <translation>%1 的监控方式已设为默认</translation>
    </message>
    <message>
        <source>keys of %1 without a TTL were accepted as permanent</source>
        <translation>%1 没有 TTL 的键已被接受为永久键</translation>
    </message>
    <message>
        <source>left or expired</source>
        <translation>已注销或过期</translation>
    </message>
    <message>
        <source>%1 added as a new address by this app</source>
        <translation>%1 已由本应用添加为新地址</translation>
    </message>
    <message>
        <source>%1 moved to another address by this app</source>
        <translation>%1 已由本应用移至其他地址</translation>
    </message>
    <message>
        <source>the lease of %1 was revoked, or etcd was restored; re-registering</source>
        <translation>%1 的租约被撤销，或 etcd 已从备份恢复；正在重新注册</translation>
    </message>
    <message>
        <source>%1 failed its health check</source>
        <translation>%1 未通过健康检查</translation>
    </message>
    <message>
        <source>%1 failed: its command ended with an error</source>
        <translation>%1 已失败：其命令因错误而结束</translation>
    </message>
    <message>
        <source>no member is the leader</source>
        <translation>没有成员是 Leader</translation>
    </message>
    <message>
        <source>a member is the leader again</source>
        <translation>又有成员成为 Leader</translation>
    </message>
    <message>
        <source>an instance has no heartbeat key</source>
        <translation>有实例缺少心跳键</translation>
    </message>
    <message>
        <source>every instance has its heartbeat key again</source>
        <translation>所有实例的心跳键均已恢复</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JournalModel</name>
    <message>
        <source>%1 (%2 similar since %3)</source>
        <translation>%1（自 %3 起另有 %2 条类似记录）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JournalPanel</name>
    <message>
        <source>E&amp;xport...</source>
        <translation>导出(&amp;X)...</translation>
    </message>
    <message>
        <source>No events yet</source>
        <translation>暂无事件</translation>
    </message>
    <message>
        <source>The journal records instances that join, change, leave or miss a heartbeat.</source>
        <translation>事件日志记录实例的注册、变更、注销和错过的心跳。</translation>
    </message>
    <message>
        <source>Nothing in the journal matches the filter</source>
        <translation>事件日志中没有符合筛选条件的条目</translation>
    </message>
    <message>
        <source>Sho&amp;w all</source>
        <translation>全部显示(&amp;W)</translation>
    </message>
    <message>
        <source>Export the visible entries to a file</source>
        <translation>将可见条目导出到文件</translation>
    </message>
    <message>
        <source>All kinds</source>
        <translation>所有类型</translation>
    </message>
    <message>
        <source>Filter entries by kind</source>
        <translation>按类型筛选条目</translation>
    </message>
    <message>
        <source>Filter the journal</source>
        <translation>筛选事件日志</translation>
    </message>
    <message>
        <source>Searches services, instances and event text. All terms must match.
!word   exclude matches
%1:word   search service names
%2:word   search namespaces</source>
        <translation>搜索服务、实例和事件文本。所有条件都必须匹配。
!word   排除匹配项
%1:word   搜索服务名
%2:word   搜索命名空间</translation>
    </message>
    <message>
        <source>Kinds of entries</source>
        <translation>条目类型</translation>
    </message>
    <message>
        <source>Journal</source>
        <translation>事件日志</translation>
    </message>
    <message>
        <source>Event history, newest first</source>
        <translation>事件历史，最新的在前</translation>
    </message>
    <message>
        <source>Go to the &amp;newest</source>
        <translation>转到最新(&amp;N)</translation>
    </message>
    <message>
        <source>Go to the newest entry</source>
        <translation>转到最新的条目</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>%1 kinds</source>
        <translation>%1 种类型</translation>
    </message>
    <message>
        <source>Go to 1 new entry</source>
        <translation>转到 1 个新条目</translation>
    </message>
    <message numerus="yes">
        <source>Go to %n new entries</source>
        <translation>
            <numerusform>转到 %n 个新条目</numerusform>
        </translation>
    </message>
    <message>
        <source>Export the journal</source>
        <translation>导出事件日志</translation>
    </message>
    <message>
        <source>JSON Lines (*.jsonl)</source>
        <translation>JSON Lines (*.jsonl)</translation>
    </message>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>Plain text (*.txt)</source>
        <translation>纯文本 (*.txt)</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>journal</translation>
    </message>
    <message>
        <source>Exported 1 entry to %1.</source>
        <translation>已将 1 个条目导出到 %1。</translation>
    </message>
    <message>
        <source>Exported %1 entries to %2.</source>
        <translation>已将 %1 个条目导出到 %2。</translation>
    </message>
    <message>
        <source>Include passwords and tokens (JSON Lines only)</source>
        <translation>包含密码和令牌（仅限 JSON Lines）</translation>
    </message>
    <message>
        <source>Follow the selection in the tree. Cluster events are always shown.</source>
        <translation>跟随树中的选择。集群事件始终显示。</translation>
    </message>
    <message>
        <source>&amp;Fold repeats</source>
        <translation>折叠重复项(&amp;F)</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>仅 %1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JournalTable</name>
    <message>
        <source>The journal %1 can&apos;t be imported: %2. Fix its permissions, or move it away.</source>
        <translation>无法导入事件日志 %1：%2。请修正其权限，或将它移走。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JournalUndo</name>
    <message>
        <source>&amp;Undo this change...</source>
        <translation>撤销此更改(&amp;U)...</translation>
    </message>
    <message>
        <source>Undo...</source>
        <translation>撤销...</translation>
    </message>
    <message>
        <source>Only changes made on this machine can be undone.</source>
        <translation>只能撤销在本机上所做的更改。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Json</name>
    <message>
        <source>The document must be a JSON object, such as %1.</source>
        <translation>文档必须是 JSON 对象，例如 %1。</translation>
    </message>
    <message>
        <source>The document is not valid JSON: %1, at line %2, column %3.</source>
        <translation>文档不是有效的 JSON：%1，位于第 %2 行第 %3 列。</translation>
    </message>
    <message>
        <source>Write key=text for a string, or key:=json for any other type.</source>
        <translation>字符串请写成 key=text，其他类型请写成 key:=json。</translation>
    </message>
    <message>
        <source>%1: %2 is not valid JSON: %3.</source>
        <translation>%1：%2 不是有效的 JSON：%3。</translation>
    </message>
    <message>
        <source>%1 can&apos;t be set: it is not inside an object or an array of this document.</source>
        <translation>无法设置 %1：它不在此文档的对象或数组之内。</translation>
    </message>
    <message>
        <source>not UTF-8</source>
        <translation>不是 UTF-8</translation>
    </message>
    <message>
        <source>JSON has no comments</source>
        <translation>JSON 不支持注释</translation>
    </message>
    <message>
        <source>remove the Markdown fence</source>
        <translation>请删除 Markdown 代码块标记</translation>
    </message>
    <message>
        <source>use straight double quotes</source>
        <translation>请使用英文双引号</translation>
    </message>
    <message>
        <source>JSON has no NaN or Infinity</source>
        <translation>JSON 不支持 NaN 和 Infinity</translation>
    </message>
    <message>
        <source>remove the trailing comma</source>
        <translation>请删除末尾的逗号</translation>
    </message>
    <message>
        <source>unexpected text after the value</source>
        <translation>值之后有多余的文本</translation>
    </message>
    <message>
        <source>a value is missing</source>
        <translation>缺少值</translation>
    </message>
    <message>
        <source>too many fields</source>
        <translation>字段过多</translation>
    </message>
    <message>
        <source>nested too deeply</source>
        <translation>嵌套过深</translation>
    </message>
    <message>
        <source>a name in double quotes is missing</source>
        <translation>缺少用双引号括起的名称</translation>
    </message>
    <message>
        <source>a colon is missing</source>
        <translation>缺少冒号</translation>
    </message>
    <message>
        <source>a comma or } is missing</source>
        <translation>缺少逗号或 }</translation>
    </message>
    <message>
        <source>a comma or ] is missing</source>
        <translation>缺少逗号或 ]</translation>
    </message>
    <message>
        <source>a control character in a string must be escaped</source>
        <translation>字符串中的控制字符必须转义</translation>
    </message>
    <message>
        <source>invalid escape sequence</source>
        <translation>无效的转义序列</translation>
    </message>
    <message>
        <source>unterminated string</source>
        <translation>字符串未结束</translation>
    </message>
    <message>
        <source>invalid value</source>
        <translation>无效的值</translation>
    </message>
    <message>
        <source>a number has a leading zero</source>
        <translation>数字有前导零</translation>
    </message>
    <message>
        <source>digits are missing</source>
        <translation>缺少数字</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::JsonReader</name>
    <message>
        <source>expected an object</source>
        <translation>应为对象</translation>
    </message>
    <message>
        <source>unknown field %1; expected one of %2</source>
        <translation>未知字段 %1；应为 %2 之一</translation>
    </message>
    <message>
        <source>duplicate field %1</source>
        <translation>字段 %1 重复</translation>
    </message>
    <message>
        <source>the required field %1 is missing</source>
        <translation>缺少必填字段 %1</translation>
    </message>
    <message>
        <source>expected a non-empty array</source>
        <translation>应为非空数组</translation>
    </message>
    <message>
        <source>expected a non-empty string</source>
        <translation>应为非空字符串</translation>
    </message>
    <message>
        <source>expected an integer from %1 to %2, without quotes or a decimal point</source>
        <translation>应为 %1 到 %2 之间的整数，不带引号或小数点</translation>
    </message>
    <message>
        <source>expected an integer from %1 to %2</source>
        <translation>应为 %1 到 %2 之间的整数</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeepAlive</name>
    <message>
        <source>%1 is not registered. %2 To replace it, set Service::whenThere to WhenThere::TakeOver.</source>
        <translation>%1 未注册。%2 要替换它，请将 Service::whenThere 设为 WhenThere::TakeOver。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyCommands</name>
    <message>
        <source>New key on %1</source>
        <translation>在 %1 上新建键</translation>
    </message>
    <message>
        <source>Edit key on %1</source>
        <translation>在 %1 上编辑键</translation>
    </message>
    <message>
        <source>The key keeps its remaining TTL.</source>
        <translation>该键保留其剩余的 TTL。</translation>
    </message>
    <message>
        <source>The key stays on its lease.</source>
        <translation>该键仍绑定原租约。</translation>
    </message>
    <message>
        <source>Saved %1.</source>
        <translation>已保存 %1。</translation>
    </message>
    <message>
        <source>Nothing was saved, because the key has expired or was deleted. It is not created again.</source>
        <translation>未保存，因为该键已过期或被删除。不会重新创建它。</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save %1 on %2?</source>
        <translation>要在 %2 上保存 %1 吗？</translation>
    </message>
    <message>
        <source>You started from revision %1. Saving replaces revision %2.</source>
        <translation>你是从修订版本 %1 开始编辑的。保存将替换修订版本 %2。</translation>
    </message>
    <message>
        <source>Restored revision %1 of %2.</source>
        <translation>已恢复 %2 的修订版本 %1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyDetails</name>
    <message>
        <source>Restore...</source>
        <translation>恢复...</translation>
    </message>
    <message>
        <source>Earlier</source>
        <translation>更早</translation>
    </message>
    <message>
        <source>Later</source>
        <translation>更晚</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>值</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
    <message>
        <source>Copy the whole value. A binary value is copied as hexadecimal digits.</source>
        <translation>复制整个值。二进制值会复制为十六进制数字。</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>编辑</translation>
    </message>
    <message>
        <source>Part of the value</source>
        <translation>值的分段</translation>
    </message>
    <message>
        <source>JSON</source>
        <translation>JSON</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>文本</translation>
    </message>
    <message>
        <source>Hex</source>
        <translation>十六进制</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>This is the current value.</source>
        <translation>这是当前值。</translation>
    </message>
    <message>
        <source>Restore previous...</source>
        <translation>恢复上一个值...</translation>
    </message>
    <message>
        <source>The value is empty.</source>
        <translation>值为空。</translation>
    </message>
    <message>
        <source>Part %1 of %L2</source>
        <translation>第 %1 段，共 %L2 段</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyHistory</name>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>This key no longer exists. It has expired or was deleted.</source>
        <translation>此键已不存在。它已过期或被删除。</translation>
    </message>
    <message>
        <source>v2 keeps no earlier revisions.</source>
        <translation>v2 不保留早先的修订版本。</translation>
    </message>
    <message>
        <source>The key was created with this value.</source>
        <translation>该键创建时即为此值。</translation>
    </message>
    <message>
        <source>Earlier revisions have been compacted.</source>
        <translation>更早的修订版本已被压缩。</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>大小</translation>
    </message>
    <message>
        <source>1 byte</source>
        <translation>1 字节</translation>
    </message>
    <message>
        <source>%L1 bytes</source>
        <translation>%L1 字节</translation>
    </message>
    <message>
        <source>Index</source>
        <translation>索引</translation>
    </message>
    <message>
        <source>%1, created at %2</source>
        <translation>%1，创建于 %2</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>%1 left</source>
        <translation>剩余 %1</translation>
    </message>
    <message>
        <source>%1; version %2 of %3</source>
        <translation>%1；版本 %2/%3</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message>
        <source>Current value, read at %1.</source>
        <translation>当前值，读取于 %1。</translation>
    </message>
    <message>
        <source>Earlier value, from revision %1.</source>
        <translation>较早的值，来自修订版本 %1。</translation>
    </message>
    <message>
        <source>%1, TTL %2 / %3</source>
        <translation>%1，TTL %2 / %3</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyListModel</name>
    <message>
        <source>Key, %1, %2</source>
        <translation>键，%1，%2</translation>
    </message>
    <message>
        <source>no known owner</source>
        <translation>使用方未知</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyOwners</name>
    <message>
        <source>The keys of %1 are read-only.</source>
        <translation>%1 的键是只读的。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyPages</name>
    <message>
        <source>Saved the layout as %1.</source>
        <translation>布局已保存为 %1。</translation>
    </message>
    <message>
        <source>Search keys</source>
        <translation>搜索键</translation>
    </message>
    <message>
        <source>Type a prefix or any text, then Enter</source>
        <translation>输入前缀或任意文本，然后按 Enter</translation>
    </message>
    <message>
        <source>Filter the leases</source>
        <translation>筛选租约</translation>
    </message>
    <message>
        <source>Filter by service, address, key or ID</source>
        <translation>按服务、地址、键或 ID 筛选</translation>
    </message>
    <message>
        <source>Write other bytes as \xNN, and a backslash as \\</source>
        <translation>其他字节请写成 \xNN，反斜杠请写成 \\</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyPattern</name>
    <message>
        <source>%1: adjacent parts need a separator</source>
        <translation>%1：相邻的片段之间需要分隔符</translation>
    </message>
    <message>
        <source>%1: only one part may have several segments</source>
        <translation>%1：只能有一个片段包含多个路径段</translation>
    </message>
    <message>
        <source>%1: the part {service} is missing</source>
        <translation>%1：缺少片段 {service}</translation>
    </message>
    <message>
        <source>%1: a part must be {name}, {name*} or {name:kind}</source>
        <translation>%1：片段必须是 {name}、{name*} 或 {name:kind}</translation>
    </message>
    <message>
        <source>%1: the kind of a part must be number, hex, uuid, address, encoded, dashed or domain</source>
        <translation>%1：组成部分的类型必须是 number、hex、uuid、address、encoded、dashed 或 domain</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeySample</name>
    <message>
        <source>No key that could be a service starts with &quot;%1&quot;. Check the prefix.</source>
        <translation>没有以“%1”开头且可能是服务的键。请检查前缀。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeySearch</name>
    <message>
        <source>1 match</source>
        <translation>1 个匹配项</translation>
    </message>
    <message>
        <source>%L1 matches</source>
        <translation>%L1 个匹配项</translation>
    </message>
    <message>
        <source>the first %L1 are listed</source>
        <translation>仅列出前 %L1 个</translation>
    </message>
    <message>
        <source>%1 searched</source>
        <translation>已搜索 %1</translation>
    </message>
    <message>
        <source>stopped after %1</source>
        <translation>搜索 %1后已停止</translation>
    </message>
    <message>
        <source>%L1 of %2 searched</source>
        <translation>已搜索 %L1 / %2</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索...</translation>
    </message>
    <message>
        <source>only keys that this user may read</source>
        <translation>仅限此用户有权读取的键</translation>
    </message>
    <message>
        <source>without Kubernetes&apos;s values</source>
        <translation>不含 Kubernetes 的值</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyTexts</name>
    <message>
        <source>1 key</source>
        <translation>1 个键</translation>
    </message>
    <message>
        <source>%L1 keys</source>
        <translation>%L1 个键</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyTree</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyTreeModel</name>
    <message>
        <source>Read at %1</source>
        <translation>读取于 %1</translation>
    </message>
    <message>
        <source>no leader responded, so it may be out of date</source>
        <translation>没有 Leader 响应，数据可能已过时</translation>
    </message>
    <message>
        <source>only keys that this user may read</source>
        <translation>仅限此用户有权读取的键</translation>
    </message>
    <message>
        <source>Key, %1</source>
        <translation>键，%1</translation>
    </message>
    <message>
        <source>Prefix, %1</source>
        <translation>前缀，%1</translation>
    </message>
    <message>
        <source>Prefix, %1, %2</source>
        <translation>前缀，%1，%2</translation>
    </message>
    <message>
        <source>Could not be read</source>
        <translation>无法读取</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键数</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyUsers</name>
    <message>
        <source>%1, read-only</source>
        <translation>%1，只读</translation>
    </message>
    <message>
        <source>%L1 more</source>
        <translation>另有 %L1 个</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Keychain</name>
    <message>
        <source>The system keychain is locked. Unlock it in your desktop session and try again.</source>
        <translation>系统钥匙串已锁定。请在桌面会话中解锁后重试。</translation>
    </message>
    <message>
        <source>No system keychain is available. Install libsecret, and set up GNOME Keyring or KWallet in your desktop session.</source>
        <translation>没有可用的系统钥匙串。请安装 libsecret，并在桌面会话中设置 GNOME Keyring 或 KWallet。</translation>
    </message>
    <message>
        <source>The system keychain can&apos;t be used (%1). Check that libsecret is installed.</source>
        <translation>无法使用系统钥匙串（%1）。请检查是否已安装 libsecret。</translation>
    </message>
    <message>
        <source>The system keychain can&apos;t be used (%1). Unlock it and allow this app to access it.</source>
        <translation>无法使用系统钥匙串（%1）。请解锁并允许本应用访问。</translation>
    </message>
    <message>
        <source>This build has no keychain support.</source>
        <translation>此构建不支持钥匙串。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeysView</name>
    <message>
        <source>Keys</source>
        <translation>键</translation>
    </message>
    <message>
        <source>New key...</source>
        <translation>新建键...</translation>
    </message>
    <message>
        <source>Edit...</source>
        <translation>编辑...</translation>
    </message>
    <message>
        <source>Delete...</source>
        <translation>删除...</translation>
    </message>
    <message>
        <source>Values too</source>
        <translation>包括值</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Copy key</source>
        <translation>复制键</translation>
    </message>
    <message>
        <source>Show as services...</source>
        <translation>显示为服务...</translation>
    </message>
    <message>
        <source>Starts with</source>
        <translation>前缀</translation>
    </message>
    <message>
        <source>Contains</source>
        <translation>包含</translation>
    </message>
    <message>
        <source>No keys</source>
        <translation>没有键</translation>
    </message>
    <message>
        <source>No key starts with %1</source>
        <translation>没有键以 %1 开头</translation>
    </message>
    <message>
        <source>Search all keys</source>
        <translation>搜索所有键</translation>
    </message>
    <message>
        <source>No key contains %1</source>
        <translation>没有键包含 %1</translation>
    </message>
    <message>
        <source>Search values too</source>
        <translation>同时搜索值</translation>
    </message>
    <message>
        <source>No key or value contains %1</source>
        <translation>没有键或值包含 %1</translation>
    </message>
    <message>
        <source>Clear search</source>
        <translation>清除搜索</translation>
    </message>
    <message>
        <source>v2 and v3 have separate keyspaces.</source>
        <translation>v2 和 v3 的键空间相互独立。</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>This is %1, but %2 has matches.</source>
        <translation>当前是 %1，但 %2 中有匹配项。</translation>
    </message>
    <message>
        <source>Show matches in %1</source>
        <translation>显示 %1 中的匹配项</translation>
    </message>
    <message>
        <source>%1 has matches too</source>
        <translation>%1 中也有匹配项</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::KeyspaceV2</name>
    <message>
        <source>A v2 key can&apos;t begin or end with a slash, or have an empty, &quot;.&quot; or &quot;..&quot; segment.</source>
        <translation>v2 的键不能以斜杠开头或结尾，也不能含有空的、“.”或“..”路径段。</translation>
    </message>
    <message>
        <source>v2 stores only UTF-8 text. Use v3 for binary data.</source>
        <translation>v2 只能存储 UTF-8 文本。二进制数据请使用 v3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Layout</name>
    <message>
        <source>A service name is required.</source>
        <translation>必须提供服务名。</translation>
    </message>
    <message>
        <source>A namespace segment can&apos;t be &quot;.&quot; or &quot;..&quot;.</source>
        <translation>命名空间的路径段不能是“.”或“..”。</translation>
    </message>
    <message>
        <source>The key does not match the document: expected %1.</source>
        <translation>键与文档不匹配：应为 %1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LayoutDescription</name>
    <message>
        <source>name and key are required</source>
        <translation>必须提供 name 和 key</translation>
    </message>
    <message>
        <source>expected an object for JSON values, or a string for other values</source>
        <translation>JSON 值应为对象，其他值应为字符串</translation>
    </message>
    <message>
        <source>line %1, column %2: %3</source>
        <translation>第 %1 行第 %2 列：%3</translation>
    </message>
    <message>
        <source>unknown field %1</source>
        <translation>未知字段 %1</translation>
    </message>
    <message>
        <source>expected an array</source>
        <translation>应为数组</translation>
    </message>
    <message>
        <source>expected a JSON pointer, such as /metadata/weight</source>
        <translation>应为 JSON 指针，例如 /metadata/weight</translation>
    </message>
    <message>
        <source>expected a number of seconds above 0 and below the ttl</source>
        <translation>应为大于 0 且小于 ttl 的秒数</translation>
    </message>
    <message>
        <source>invalid regular expression: %1</source>
        <translation>无效的正则表达式：%1</translation>
    </message>
    <message>
        <source>a drain needs either &quot;field&quot; and &quot;value&quot;, or &quot;delete&quot;</source>
        <translation>摘流需要“field”和“value”，或者“delete”</translation>
    </message>
    <message>
        <source>a rule needs a condition in &quot;if&quot; or &quot;unless&quot;</source>
        <translation>规则需要在“if”或“unless”中给出条件</translation>
    </message>
    <message>
        <source>expected one of %1</source>
        <translation>应为 %1 之一</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>应为对象</translation>
    </message>
    <message>
        <source>expected one of %1, followed by ? if the field is optional</source>
        <translation>应为 %1 之一；可选字段在其后加 ?</translation>
    </message>
    <message>
        <source>the key has no part {%1}</source>
        <translation>键中没有片段 {%1}</translation>
    </message>
    <message>
        <source>The layout %1 is read-only: nothing was changed. Use the tools of the program that owns these keys.</source>
        <translation>布局 %1 是只读的：未做任何更改。请使用这些键所属程序的工具。</translation>
    </message>
    <message>
        <source>Dubbo consumers skip an instance without metadata.dubbo.metadata.revision. Copy that field from a running provider.</source>
        <translation>Dubbo 消费者会跳过没有 metadata.dubbo.metadata.revision 的实例。请从运行中的提供者复制该字段。</translation>
    </message>
    <message>
        <source>Dubbo consumers cannot find the metadata service without metadata.dubbo.metadata-service.url-params. Copy that field from a running provider.</source>
        <translation>没有 metadata.dubbo.metadata-service.url-params 时，Dubbo 消费者找不到元数据服务。请从运行中的提供者复制该字段。</translation>
    </message>
    <message>
        <source>The framework does not re-register the instance until its process restarts.</source>
        <translation>在进程重启之前，框架不会重新注册该实例。</translation>
    </message>
    <message>
        <source>The change stays until the owner updates its instance.</source>
        <translation>更改会保留到注册方更新其实例。</translation>
    </message>
    <message>
        <source>The default is 100.</source>
        <translation>默认值为 100。</translation>
    </message>
    <message>
        <source>Dubbo can&apos;t be drained: consumers ignore a deleted key, and weight 0 means the default weight. Lower the weight instead.</source>
        <translation>Dubbo 无法摘流：消费者会忽略键的删除，而权重 0 表示默认权重。请改为调低权重。</translation>
    </message>
    <message>
        <source>The framework does not re-register the instance until its process restarts or reconnects.</source>
        <translation>在进程重启或重新连接之前，框架不会重新注册该实例。</translation>
    </message>
    <message>
        <source>The instance reappears only if its application registers it again.</source>
        <translation>只有其应用重新注册，实例才会再次出现。</translation>
    </message>
    <message>
        <source>Clients skip an invalid value.</source>
        <translation>客户端会跳过无效的值。</translation>
    </message>
    <message>
        <source>The change stays unless the application registers again.</source>
        <translation>除非应用重新注册，否则更改会一直保留。</translation>
    </message>
    <message>
        <source>Clients try to connect to any value, even if it is not an address.</source>
        <translation>客户端会尝试连接任何值，即使它不是地址。</translation>
    </message>
    <message>
        <source>The framework does not re-register the instance until its process restarts or loses its lease.</source>
        <translation>在进程重启或丢失租约之前，框架不会重新注册该实例。</translation>
    </message>
    <message>
        <source>The change stays until the owner restarts or loses its lease.</source>
        <translation>更改会保留到注册方重启或丢失租约。</translation>
    </message>
    <message>
        <source>With go-zero 1.9 or later, a running instance re-registers immediately. With earlier versions, it does so only when it restarts or loses its lease.</source>
        <translation>在 go-zero 1.9 及以上版本中，运行中的实例会立即重新注册。在更早的版本中，只有重启或丢失租约后才会重新注册。</translation>
    </message>
    <message>
        <source>The change stays until the owner restarts or loses its lease. Clients before go-zero 1.10.2 keep using the old address too.</source>
        <translation>更改会保留到注册方重启或丢失租约。go-zero 1.10.2 之前的客户端还会继续使用旧地址。</translation>
    </message>
    <message>
        <source>go-zero can&apos;t be drained: since 1.9, a running instance restores its deleted key immediately.</source>
        <translation>go-zero 无法摘流：从 1.9 起，运行中的实例会立即恢复被删除的键。</translation>
    </message>
    <message>
        <source>GoFrame has no weight per instance: all instances of a version share the metadata of the first key.</source>
        <translation>GoFrame 没有实例级的权重：同一版本的所有实例共用第一个键的元数据。</translation>
    </message>
    <message>
        <source>A running instance re-registers within 30 seconds.</source>
        <translation>运行中的实例会在 30 秒内重新注册。</translation>
    </message>
    <message>
        <source>The default is 10. Clients read it every 5 seconds.</source>
        <translation>默认值为 10。客户端每 5 秒读取一次。</translation>
    </message>
    <message>
        <source>The default is 10. Clients read it every 5 seconds. Versions before 0.10.2 ignore a changed weight.</source>
        <translation>默认值为 10。客户端每 5 秒读取一次。0.10.2 之前的版本会忽略权重的变化。</translation>
    </message>
    <message>
        <source>Kitex can&apos;t be drained: a deleted key returns within 30 seconds, and weight 0 means the default weight. Lower the weight instead.</source>
        <translation>Kitex 无法摘流：被删除的键会在 30 秒内恢复，而权重 0 表示默认权重。请改为调低权重。</translation>
    </message>
    <message>
        <source>it has no endpoints</source>
        <translation>它没有端点</translation>
    </message>
    <message>
        <source>A single invalid value breaks discovery of its service, and of any service whose name is a prefix of that name.</source>
        <translation>只要有一个值无效，该服务的服务发现就会失败；名称是该服务名前缀的服务也一样。</translation>
    </message>
    <message>
        <source>The node writes its key again only when its services change or it loses its lease.</source>
        <translation>只有在服务变化或丢失租约时，节点才会重新写入它的键。</translation>
    </message>
    <message>
        <source>Other nodes do not discover the services in an invalid value.</source>
        <translation>其他节点无法发现无效值中的服务。</translation>
    </message>
    <message>
        <source>A running member writes its key again in its next loop, by default within 10 seconds.</source>
        <translation>运行中的成员会在下一轮循环中重新写入它的键，默认在 10 秒之内。</translation>
    </message>
    <message>
        <source>Patroni can&apos;t be drained through etcd. Set tags.noloadbalance in the member&apos;s configuration.</source>
        <translation>无法通过 etcd 为 Patroni 摘流。请在成员的配置中设置 tags.noloadbalance。</translation>
    </message>
    <message>
        <source>A running instance re-registers at its next update, if it has an update interval.</source>
        <translation>若设置了更新间隔，运行中的实例会在下一次更新时重新注册。</translation>
    </message>
    <message>
        <source>The owner keeps the change, unless it is written just as the owner updates its metrics.</source>
        <translation>注册方会保留此更改，除非写入时恰逢注册方更新其指标。</translation>
    </message>
    <message>
        <source>The default is 1. Only clients with the weighted round-robin selector use it.</source>
        <translation>默认值为 1。只有使用加权轮询选择器的客户端才会用到它。</translation>
    </message>
    <message>
        <source>The state is set to inactive, which clients skip.</source>
        <translation>state 会被设为 inactive，客户端会跳过这类实例。</translation>
    </message>
    <message>
        <source>CoreDNS does not restore a deleted record. Resolvers may return it until their caches expire.</source>
        <translation>CoreDNS 不会恢复被删除的记录。在缓存过期之前，解析器仍可能返回它。</translation>
    </message>
    <message>
        <source>A single invalid value makes DNS queries fail for its name and for all parent names.</source>
        <translation>只要有一个值无效，对其名称及所有上级名称的 DNS 查询都会失败。</translation>
    </message>
    <message>
        <source>CoreDNS only reads the record. Whatever deploys it may overwrite the change.</source>
        <translation>CoreDNS 只读取记录。部署该记录的程序可能覆盖此更改。</translation>
    </message>
    <message>
        <source>DNS will have no address for this name.</source>
        <translation>DNS 中将没有此名称的地址。</translation>
    </message>
    <message>
        <source>The default is 100. Only SRV answers carry it.</source>
        <translation>默认值为 100。只有 SRV 应答会携带它。</translation>
    </message>
    <message>
        <source>The host is emptied, which removes it from DNS answers. Resolvers keep it until their caches expire.</source>
        <translation>host 会被清空，从而使其不再出现在 DNS 应答中。解析器会保留它直到缓存过期。</translation>
    </message>
    <message>
        <source>The server is removed until its key is written again.</source>
        <translation>该服务器会被移除，直到它的键再次被写入。</translation>
    </message>
    <message>
        <source>An invalid URL makes requests fail. An invalid weight stops Traefik from applying any further change.</source>
        <translation>无效的 URL 会导致请求失败。无效的权重会使 Traefik 不再应用任何后续更改。</translation>
    </message>
    <message>
        <source>Traefik only reads its keys. Whatever deploys them may overwrite the change.</source>
        <translation>Traefik 只读取这些键。部署它们的程序可能覆盖此更改。</translation>
    </message>
    <message>
        <source>Traefik will respond with &quot;no available server&quot;.</source>
        <translation>Traefik 将返回“no available server”。</translation>
    </message>
    <message>
        <source>The default is 1, and 0 drains the server. Traefik applies changes within about 2 seconds.</source>
        <translation>默认值为 1，设为 0 即为该服务器摘流。Traefik 会在约 2 秒内应用更改。</translation>
    </message>
    <message>
        <source>The weight is set to 0. Traefik applies changes within about 2 seconds.</source>
        <translation>权重会被设为 0。Traefik 会在约 2 秒内应用更改。</translation>
    </message>
    <message>
        <source>expected an integer above 0</source>
        <translation>应为大于 0 的整数</translation>
    </message>
    <message>
        <source>a rule without &quot;if&quot; or &quot;unless&quot; needs a &quot;reason&quot;</source>
        <translation>没有“if”或“unless”的规则需要“reason”</translation>
    </message>
    <message>
        <source>This document has the format of Dubbo for Java, whose instances have no weight field. Set the weight in the provider&apos;s configuration.</source>
        <translation>此文档是 Java 版 Dubbo 的格式，其实例没有权重字段。请在提供者的配置中设置权重。</translation>
    </message>
    <message>
        <source>The framework does not re-register the instance until its process restarts. Running dubbo-go consumers keep calling it until another key of the service is updated.</source>
        <translation>进程重启之前，框架不会重新注册该实例。运行中的 dubbo-go 消费者会继续调用它，直到该服务的另一个键被更新。</translation>
    </message>
    <message>
        <source>Running dubbo-go consumers do not see a new instance until another key of the service is updated.</source>
        <translation>在该服务的另一个键被更新之前，运行中的 dubbo-go 消费者看不到新实例。</translation>
    </message>
    <message>
        <source>The key is deleted and its lease is left alone. Undrain restores the key only while its owner renews that lease.</source>
        <translation>删除该键并保留其租约。仅当注册方仍在续约时，恢复流量才会还原该键。</translation>
    </message>
    <message>
        <source>Running go-micro clients cache the instance under both versions for about a minute. It gets a double share of their calls, and a drain does not stop them.</source>
        <translation>运行中的 go-micro 客户端会在约一分钟内同时按两个版本缓存该实例。它会收到双倍的调用，摘流也无法阻止这些调用。</translation>
    </message>
    <message>
        <source>An invalid value breaks discovery of the service. An array or object in a field crashes its gRPC clients, and a malformed address in a key crashes all its clients.</source>
        <translation>无效的值会破坏该服务的发现。字段中的数组或对象会使其 gRPC 客户端崩溃，键中格式错误的地址会使其所有客户端崩溃。</translation>
    </message>
    <message>
        <source>The change stays until the owner restarts.</source>
        <translation>更改会保留到注册方重启为止。</translation>
    </message>
    <message>
        <source>Hertz can&apos;t be drained: an instance whose key is deleted does not re-register until it restarts, and weight 0 means the default weight. Lower the weight instead.</source>
        <translation>Hertz 无法摘流：键被删除的实例在重启之前不会重新注册，而权重 0 表示默认权重。请改为降低权重。</translation>
    </message>
    <message>
        <source>If all weights are 0, each client sends all its calls to one instance.</source>
        <translation>如果所有权重都为 0，每个客户端会把全部调用发给同一个实例。</translation>
    </message>
    <message>
        <source>The list of endpoints is emptied. Clients stop calling the instance if another one serves their protocol.</source>
        <translation>清空端点列表。如果有其他实例提供相同的协议，客户端将不再调用该实例。</translation>
    </message>
    <message>
        <source>Clients will have no server.</source>
        <translation>客户端将没有可用的服务器。</translation>
    </message>
    <message>
        <source>Clients with the weighted selector crash if the active weights add up to 0 or less.</source>
        <translation>如果活动实例的权重之和小于或等于 0，使用加权选择器的客户端会崩溃。</translation>
    </message>
    <message>
        <source>One invalid value stops clients from reading any server of that cluster.</source>
        <translation>只要有一个值无效，客户端就无法读取该集群的任何服务器。</translation>
    </message>
    <message>
        <source>An inferred registry is read-only. To allow writes, save its layout with Show as services, or with detect --save NAME --writable.</source>
        <translation>推断的注册中心是只读的。要允许写入，请用“显示为服务”或 detect --save NAME --writable 保存其布局。</translation>
    </message>
    <message>
        <source>A running server writes its key again, by default within 60 seconds.</source>
        <translation>运行中的服务器会重新写入其键，默认在 60 秒内。</translation>
    </message>
    <message>
        <source>this file is from a newer release; upgrade the program</source>
        <translation>此文件来自更新的版本；请升级程序</translation>
    </message>
    <message>
        <source>expected the name of an inferred layout</source>
        <translation>应为推断布局的名称</translation>
    </message>
    <message>
        <source>An inferred registry is read-only. To allow writes, save its layout with Show as services in the Keys view.</source>
        <translation>推断出的注册中心是只读的。要允许写入，请在“键”视图中通过“显示为服务”保存其布局。</translation>
    </message>
    <message>
        <source>The calls do not stop. Clients ignore an empty list and keep calling the last instances.</source>
        <translation>调用不会停止。客户端会忽略空列表，继续调用最后的实例。</translation>
    </message>
    <message>
        <source>The default is 100. Only the default selector uses weights: p2c and random ignore them. There, weight 0 stops traffic while another instance has a higher weight.</source>
        <translation>默认值为 100。只有默认的选择器使用权重，p2c 和 random 会忽略权重。在默认选择器中，只要另一个实例的权重更高，权重 0 就会停止流量。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LayoutDialog</name>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>Allow &amp;writes: join, edit and leave</source>
        <translation>允许写入：注册、编辑和注销(&amp;W)</translation>
    </message>
    <message>
        <source>Show as services</source>
        <translation>显示为服务</translation>
    </message>
    <message>
        <source>Key &amp;prefix</source>
        <translation>键前缀(&amp;P)</translation>
    </message>
    <message>
        <source>Sample &amp;key</source>
        <translation>示例键(&amp;K)</translation>
    </message>
    <message>
        <source>Segments</source>
        <translation>键的各段</translation>
    </message>
    <message>
        <source>P&amp;ort</source>
        <translation>端口(&amp;O)</translation>
    </message>
    <message>
        <source>Layout &amp;name</source>
        <translation>布局名称(&amp;N)</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>预览</translation>
    </message>
    <message>
        <source>&amp;Save layout</source>
        <translation>保存布局(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Sampling keys...</source>
        <translation>正在对键采样...</translation>
    </message>
    <message>
        <source>Role of %1</source>
        <translation>%1 的角色</translation>
    </message>
    <message>
        <source>Fixed text</source>
        <translation>固定文本</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Instance</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Any text</source>
        <translation>任意文本</translation>
    </message>
    <message>
        <source>&amp;Replace layout</source>
        <translation>替换布局(&amp;R)</translation>
    </message>
    <message>
        <source>This replaces your layout %1.</source>
        <translation>这将替换你的布局 %1。</translation>
    </message>
    <message>
        <source>Matching keys: %1 of %2 sampled. Saving changes nothing in etcd.</source>
        <translation>抽样的 %2 个键中有 %1 个匹配。保存不会更改 etcd 中的任何内容。</translation>
    </message>
    <message>
        <source>Field %1: %2</source>
        <translation>字段 %1：%2</translation>
    </message>
    <message>
        <source>Also split a&amp;t</source>
        <translation>额外分隔符(&amp;T)</translation>
    </message>
    <message>
        <source>Characters that divide a segment further, such as _ or |</source>
        <translation>用于进一步拆分段的字符，如 _ 或 |</translation>
    </message>
    <message>
        <source>&amp;Host</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>No&amp;ise</source>
        <translation>噪声字段(&amp;I)</translation>
    </message>
    <message>
        <source>Check the fields that change constantly, such as a time stamp. Their changes are not events.</source>
        <translation>请勾选不断变化的字段，如时间戳。它们的变化不算作事件。</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>None</source>
        <translation>无</translation>
    </message>
    <message>
        <source>Segment %1: %2</source>
        <translation>第 %1 段：%2</translation>
    </message>
    <message>
        <source>Noise</source>
        <translation>噪声字段</translation>
    </message>
    <message>
        <source>Ser&amp;vice field</source>
        <translation>服务字段(&amp;V)</translation>
    </message>
    <message>
        <source>If no segment is the service, you can choose a field of the value.</source>
        <translation>如果没有任何一段是服务，可以选择值中的一个字段。</translation>
    </message>
    <message>
        <source>Describe your keys to show them as services</source>
        <translation>描述你的键，以便将它们显示为服务</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LayoutDraft</name>
    <message>
        <source>The layout needs a name of lower-case letters, digits and dashes.</source>
        <translation>布局名称必须由小写字母、数字和连字符组成。</translation>
    </message>
    <message>
        <source>The name %1 is reserved. Choose another one.</source>
        <translation>名称 %1 已被保留。请另选一个。</translation>
    </message>
    <message>
        <source>The form of new instances cannot be derived from the sample key. Save the layout without writes, and add &quot;write&quot; to its file.</source>
        <translation>无法从示例键推导出新实例的格式。请先保存只读布局，再在其文件中添加 &quot;write&quot;。</translation>
    </message>
    <message>
        <source>Choose the segment or field that names the service.</source>
        <translation>请选择表示服务名称的段或字段。</translation>
    </message>
    <message>
        <source>No instance with an address was found in the sample key. Choose another key, or the segment or field that has the host.</source>
        <translation>在示例键中未找到带地址的实例。请选择其他键，或选择包含主机的段或字段。</translation>
    </message>
    <message>
        <source>The chosen port is not a number from 1 to 65535.</source>
        <translation>所选端口不是 1 到 65535 之间的数字。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Layouts</name>
    <message>
        <source>%1. Fix or remove this layout file.</source>
        <translation>%1。请修复或删除此布局文件。</translation>
    </message>
    <message>
        <source>%1: not a regular file</source>
        <translation>%1：不是普通文件</translation>
    </message>
    <message>
        <source>the native layout cannot be replaced</source>
        <translation>原生布局不能被替换</translation>
    </message>
    <message>
        <source>%1 has no namespaces: remove /%2 from the connection string.</source>
        <translation>%1 没有命名空间：请从连接字符串中删除 /%2。</translation>
    </message>
    <message>
        <source>Unknown layout %1. Available layouts: %2.</source>
        <translation>未知布局 %1。可用的布局：%2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LeaseDetailsForm</name>
    <message>
        <source>Attached keys</source>
        <translation>绑定的键</translation>
    </message>
    <message>
        <source>Show key</source>
        <translation>显示键</translation>
    </message>
    <message>
        <source>Show instance</source>
        <translation>显示实例</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LeaseModel</name>
    <message>
        <source>%L1 more</source>
        <translation>另有 %L1 个</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>keys that this user may not read</source>
        <translation>此用户无权读取的键</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>1 lease</source>
        <translation>1 个租约</translation>
    </message>
    <message>
        <source>%L1 leases</source>
        <translation>%L1 个租约</translation>
    </message>
    <message>
        <source>%L1 of %2</source>
        <translation>%L1 / %2</translation>
    </message>
    <message>
        <source>%L1 not checked yet</source>
        <translation>%L1 个尚未检查</translation>
    </message>
    <message>
        <source>listed at %1</source>
        <translation>列出于 %1</translation>
    </message>
    <message>
        <source>only leases of keys that this user may read</source>
        <translation>仅限此用户有权读取的键的租约</translation>
    </message>
    <message>
        <source>not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Remaining</source>
        <translation>剩余</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>键数</translation>
    </message>
    <message>
        <source>Used by</source>
        <translation>使用方</translation>
    </message>
    <message>
        <source>%L1 without keys</source>
        <translation>%L1 个没有键</translation>
    </message>
    <message>
        <source>expired %1 ago</source>
        <translation>已于 %1 前过期</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>(no keys)</source>
        <translation>（没有键）</translation>
    </message>
    <message>
        <source>Lease %1</source>
        <translation>租约 %1</translation>
    </message>
    <message>
        <source>%1, remaining: %2, ID %3</source>
        <translation>%1，剩余：%2，ID %3</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LeasesView</name>
    <message>
        <source>Leases</source>
        <translation>租约</translation>
    </message>
    <message>
        <source>Revoke...</source>
        <translation>撤销租约...</translation>
    </message>
    <message>
        <source>Attached keys</source>
        <translation>绑定的键</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>重试</translation>
    </message>
    <message>
        <source>Copy ID</source>
        <translation>复制 ID</translation>
    </message>
    <message>
        <source>v2 has no leases</source>
        <translation>v2 没有租约</translation>
    </message>
    <message>
        <source>Its keys have their own TTL. Connect without api=v2 to see v3.</source>
        <translation>v2 的键各有自己的 TTL。连接时去掉 api=v2 即可查看 v3。</translation>
    </message>
    <message>
        <source>The leases could not be listed</source>
        <translation>无法列出租约</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>No leases</source>
        <translation>没有租约</translation>
    </message>
    <message>
        <source>A v3 client creates a lease to make its keys expire.</source>
        <translation>v3 客户端通过创建租约来让键过期。</translation>
    </message>
    <message>
        <source>No lease matches</source>
        <translation>没有匹配的租约</translation>
    </message>
    <message>
        <source>An expired lease is no longer listed.</source>
        <translation>已过期的租约不再列出。</translation>
    </message>
    <message>
        <source>Decimal</source>
        <translation>十进制</translation>
    </message>
    <message>
        <source>Attached</source>
        <translation>已绑定</translation>
    </message>
    <message>
        <source>keys that this user may not read</source>
        <translation>此用户无权读取的键</translation>
    </message>
    <message>
        <source>TTL %1 / %2, read at %3.</source>
        <translation>TTL %1 / %2，读取于 %3。</translation>
    </message>
    <message>
        <source>Lease</source>
        <translation>租约</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LeaveDialog</name>
    <message>
        <source>Leave</source>
        <translation>注销实例</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>键</translation>
    </message>
    <message>
        <source>&amp;Leave</source>
        <translation>注销(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Leave (%1)</source>
        <translation>注销 %1(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>Leaving</source>
        <translation>将注销</translation>
    </message>
    <message>
        <source>Deregister %1 from %2?</source>
        <translation>要从 %2 注销 %1 吗？</translation>
    </message>
    <message>
        <source>%1 (yours)</source>
        <translation>%1（你的）</translation>
    </message>
    <message>
        <source>Leaving: %1.</source>
        <translation>将注销：%1。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>1 instance stays registered.</source>
        <translation>1 个实例仍保持注册。</translation>
    </message>
    <message>
        <source>%L1 instances stay registered.</source>
        <translation>%L1 个实例仍保持注册。</translation>
    </message>
    <message>
        <source>Deta&amp;ils</source>
        <translation>详情(&amp;I)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LineDiff</name>
    <message>
        <source>(1 line not shown)</source>
        <translation>（1 行未显示）</translation>
    </message>
    <message numerus="yes">
        <source>(%Ln lines not shown)</source>
        <translation>
            <numerusform>（%Ln 行未显示）</numerusform>
        </translation>
    </message>
    <message>
        <source>(a byte order mark is added)</source>
        <translation>（添加了字节顺序标记）</translation>
    </message>
    <message>
        <source>(the byte order mark is removed)</source>
        <translation>（移除了字节顺序标记）</translation>
    </message>
    <message>
        <source>(Windows line ends are added)</source>
        <translation>（添加了 Windows 换行符）</translation>
    </message>
    <message>
        <source>(the Windows line ends are removed)</source>
        <translation>（移除了 Windows 换行符）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ListDetails</name>
    <message>
        <source>Close the details</source>
        <translation>关闭详情</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LiveSync</name>
    <message>
        <source>the latest poll is overdue</source>
        <translation>最近一次轮询已超时</translation>
    </message>
    <message>
        <source>watches deliver no events</source>
        <translation>监听收不到事件</translation>
    </message>
    <message>
        <source>watch events were missing</source>
        <translation>监听事件有缺失</translation>
    </message>
    <message>
        <source>the listing after a burst of events is overdue</source>
        <translation>大量事件之后的列表读取已超时</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LoadingView</name>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>地址</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>取消</translation>
    </message>
    <message>
        <source>First instances</source>
        <translation>最先加载的实例</translation>
    </message>
    <message>
        <source>Loading progress</source>
        <translation>加载进度</translation>
    </message>
    <message>
        <source>Loading another registry: %L1 of %L2 keys. Its instances are not shown or counted yet.</source>
        <translation>正在加载另一个注册中心：%L1 / %L2 个键。其实例尚未显示或计入。</translation>
    </message>
    <message>
        <source>Loading: %L1 of %L2 keys. Only the first instances are shown, without states.</source>
        <translation>正在加载：%L1 / %L2 个键。只显示最先加载的实例，不含状态。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::LocalEtcd</name>
    <message>
        <source>etcd did not respond within %1 s on %2. %3</source>
        <translation>%2 上的 etcd 在 %1 秒内没有响应。%3</translation>
    </message>
    <message>
        <source>etcd is not installed, or can&apos;t be run. %1</source>
        <translation>etcd 未安装或无法运行。%1</translation>
    </message>
    <message>
        <source>Can&apos;t create the temporary folder %1</source>
        <translation>无法创建临时文件夹 %1</translation>
    </message>
    <message>
        <source>The local etcd exited during startup. %1</source>
        <translation>本地 etcd 在启动期间退出。%1</translation>
    </message>
    <message>
        <source>Download etcd.exe from %1 and add its folder to PATH.</source>
        <translation>请从 %1 下载 etcd.exe，并把其所在文件夹加入 PATH。</translation>
    </message>
    <message>
        <source>%1 can&apos;t be run: %2</source>
        <translation>无法运行 %1：%2</translation>
    </message>
    <message>
        <source>Without root, unpack an etcd release and set ETCD_BINARY to its etcd program. Downloads: %1</source>
        <translation>没有 root 权限时，可解压 etcd 发行包，并将 ETCD_BINARY 设为其中的 etcd 程序。下载：%1</translation>
    </message>
    <message>
        <source>Or install the package, which may also start etcd as a system service: %1</source>
        <translation>也可以安装软件包，这可能同时将 etcd 作为系统服务启动：%1</translation>
    </message>
    <message>
        <source>%1 is too old: etcd 3.4 or later is needed. Set ETCD_BINARY to a newer one.</source>
        <translation>%1 版本过旧：需要 etcd 3.4 或更高版本。请把 ETCD_BINARY 设为较新的 etcd。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Main</name>
    <message>
        <source>See every service registered in an etcd cluster.</source>
        <translation>查看 etcd 集群中注册的所有服务。</translation>
    </message>
    <message>
        <source>Connection to open at startup, for example http://127.0.0.1:2379/shop.</source>
        <translation>启动时打开的连接，例如 http://127.0.0.1:2379/shop。</translation>
    </message>
    <message>
        <source>Start a private etcd with sample services.</source>
        <translation>启动带示例服务的私有 etcd。</translation>
    </message>
    <message>
        <source>Number of etcd nodes in the demo: 1 or 3.</source>
        <translation>演示中的 etcd 节点数：1 或 3。</translation>
    </message>
    <message>
        <source>etcd API for the demo: v3 (the default), v2, or auto (v2 if available).</source>
        <translation>演示使用的 etcd API：v3（默认）、v2 或 auto（可用时使用 v2）。</translation>
    </message>
    <message>
        <source>Save a screenshot once data is loaded, print a table of the services, and exit.</source>
        <translation>数据加载后保存截图，输出服务表格并退出。</translation>
    </message>
    <message>
        <source>Colour scheme: light, dark or system.</source>
        <translation>配色方案：light、dark 或 system。</translation>
    </message>
    <message>
        <source>Select this service once data is loaded.</source>
        <translation>数据加载后选中此服务。</translation>
    </message>
    <message>
        <source>Run the guided tour, save a screenshot of each step, and exit.</source>
        <translation>运行功能导览，为每一步保存截图，然后退出。</translation>
    </message>
    <message>
        <source>Open the saved connection with this name.</source>
        <translation>打开具有此名称的已保存连接。</translation>
    </message>
    <message>
        <source>Unexpected argument: %1. Specify only one connection.</source>
        <translation>多余的参数：%1。只能指定一个连接。</translation>
    </message>
    <message>
        <source>Use either --demo or a connection, not both.</source>
        <translation>--demo 和连接只能使用其一。</translation>
    </message>
    <message>
        <source>--profile needs the name of one saved connection.</source>
        <translation>--profile 需要一个已保存连接的名称。</translation>
    </message>
    <message>
        <source>Use only one of --profile, --demo and a connection.</source>
        <translation>--profile、--demo 和连接只能使用其一。</translation>
    </message>
    <message>
        <source>--screenshot needs a connection, --profile or --demo.</source>
        <translation>--screenshot 需要连接、--profile 或 --demo。</translation>
    </message>
    <message>
        <source>--tour needs --demo: it changes the cluster.</source>
        <translation>--tour 需要 --demo：它会更改集群。</translation>
    </message>
    <message>
        <source>--nodes and --api require --demo.</source>
        <translation>--nodes 和 --api 需要 --demo。</translation>
    </message>
    <message>
        <source>A demo session has 1 or 3 nodes.</source>
        <translation>演示会话的节点数为 1 或 3。</translation>
    </message>
    <message>
        <source>Unknown API: %1. Use auto, v2 or v3.</source>
        <translation>未知的 API：%1。请使用 auto、v2 或 v3。</translation>
    </message>
    <message>
        <source>Unknown colour scheme: %1. Use light, dark or system.</source>
        <translation>未知的配色方案：%1。请使用 light、dark 或 system。</translation>
    </message>
    <message>
        <source>Cannot open a window: %1. The etcd-registry command works without a display.</source>
        <translation>无法打开窗口：%1。etcd-registry 命令无需显示器即可使用。</translation>
    </message>
    <message>
        <source>Cannot open a window: Qt&apos;s Wayland plug-in is missing. Install the package qt6-wayland (qt6-qtwayland on Fedora).</source>
        <translation>无法打开窗口：缺少 Qt 的 Wayland 插件。请安装 qt6-wayland 软件包（Fedora 上为 qt6-qtwayland）。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::MainWindow</name>
    <message>
        <source>&amp;Connection</source>
        <translation>连接(&amp;C)</translation>
    </message>
    <message>
        <source>Copy &amp;as</source>
        <translation>复制为(&amp;A)</translation>
    </message>
    <message>
        <source>De&amp;mo</source>
        <translation>演示(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>视图(&amp;V)</translation>
    </message>
    <message>
        <source>Pan&amp;els</source>
        <translation>面板(&amp;E)</translation>
    </message>
    <message>
        <source>Colour &amp;scheme</source>
        <translation>配色方案(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Go</source>
        <translation>转到(&amp;G)</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>帮助(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;New connection...</source>
        <translation>新建连接(&amp;N)...</translation>
    </message>
    <message>
        <source>Connect to another cluster in a new tab</source>
        <translation>在新标签页中连接另一个集群</translation>
    </message>
    <message>
        <source>Start a &amp;demo session</source>
        <translation>启动演示会话(&amp;D)</translation>
    </message>
    <message>
        <source>Connect to a private cluster with sample services</source>
        <translation>连接到带示例服务的私有集群</translation>
    </message>
    <message>
        <source>&amp;Registries on this cluster...</source>
        <translation>此集群上的注册中心(&amp;R)...</translation>
    </message>
    <message>
        <source>Find and show services registered by other frameworks</source>
        <translation>查找并显示其他框架注册的服务</translation>
    </message>
    <message>
        <source>&amp;Close tab</source>
        <translation>关闭标签页(&amp;C)</translation>
    </message>
    <message>
        <source>Disconnect from this cluster and close its tab</source>
        <translation>断开与此集群的连接并关闭其标签页</translation>
    </message>
    <message>
        <source>&amp;Settings...</source>
        <translation>设置(&amp;S)...</translation>
    </message>
    <message>
        <source>Colours, sizes, times and the journal</source>
        <translation>颜色、大小、时间和事件日志</translation>
    </message>
    <message>
        <source>S&amp;ave this connection...</source>
        <translation>保存此连接(&amp;A)...</translation>
    </message>
    <message>
        <source>Give this connection a name, and mark it as production or read-only</source>
        <translation>为此连接命名，并标记为生产环境或只读</translation>
    </message>
    <message>
        <source>N&amp;otify me about this cluster</source>
        <translation>接收此集群的通知(&amp;O)</translation>
    </message>
    <message>
        <source>Show a desktop notification when a service goes down or recovers, your registration is lost, or quorum is lost</source>
        <translation>当服务不可用或恢复、你的注册丢失或失去法定人数时显示桌面通知</translation>
    </message>
    <message>
        <source>&amp;Services</source>
        <translation>服务(&amp;S)</translation>
    </message>
    <message>
        <source>Show one row per service, worst first</source>
        <translation>每个服务显示一行，最严重的在前</translation>
    </message>
    <message>
        <source>&amp;Instances</source>
        <translation>实例(&amp;I)</translation>
    </message>
    <message>
        <source>Show one row per instance</source>
        <translation>每个实例显示一行</translation>
    </message>
    <message>
        <source>&amp;Hosts</source>
        <translation>主机(&amp;H)</translation>
    </message>
    <message>
        <source>Show what runs, or ran, on each host</source>
        <translation>显示每台主机上正在或曾经运行的实例</translation>
    </message>
    <message>
        <source>&amp;Problems</source>
        <translation>问题(&amp;P)</translation>
    </message>
    <message>
        <source>Show what is wrong and what to do</source>
        <translation>显示存在的问题及处理方法</translation>
    </message>
    <message>
        <source>&amp;Nodes</source>
        <translation>节点(&amp;N)</translation>
    </message>
    <message>
        <source>Show the health of the etcd nodes</source>
        <translation>显示 etcd 节点的健康状况</translation>
    </message>
    <message>
        <source>&amp;Keys</source>
        <translation>键(&amp;K)</translation>
    </message>
    <message>
        <source>Browse all keys of the cluster</source>
        <translation>浏览集群的所有键</translation>
    </message>
    <message>
        <source>&amp;Leases</source>
        <translation>租约(&amp;L)</translation>
    </message>
    <message>
        <source>Show all leases by remaining time</source>
        <translation>按剩余时间显示所有租约</translation>
    </message>
    <message>
        <source>&amp;New key...</source>
        <translation>新建键(&amp;N)...</translation>
    </message>
    <message>
        <source>Create a key without a TTL</source>
        <translation>创建没有 TTL 的键</translation>
    </message>
    <message>
        <source>&amp;Edit key...</source>
        <translation>编辑键(&amp;E)...</translation>
    </message>
    <message>
        <source>Edit the value of the selected key</source>
        <translation>编辑所选键的值</translation>
    </message>
    <message>
        <source>&amp;Delete key or prefix...</source>
        <translation>删除键或前缀(&amp;D)...</translation>
    </message>
    <message>
        <source>Delete the selected key, or all keys with the selected prefix</source>
        <translation>删除所选的键，或具有所选前缀的所有键</translation>
    </message>
    <message>
        <source>&amp;Search all keys</source>
        <translation>搜索所有键(&amp;S)</translation>
    </message>
    <message>
        <source>Search the names or values of all keys</source>
        <translation>搜索所有键的名称或值</translation>
    </message>
    <message>
        <source>Show the key of the selected instance, with its revisions</source>
        <translation>显示所选实例的键及其修订版本</translation>
    </message>
    <message>
        <source>&amp;Revoke lease...</source>
        <translation>撤销租约(&amp;R)...</translation>
    </message>
    <message>
        <source>Revoke the selected lease and delete its keys</source>
        <translation>撤销所选租约并删除其键</translation>
    </message>
    <message>
        <source>Next &amp;tab</source>
        <translation>下一个标签页(&amp;T)</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>退出(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Join...</source>
        <translation>注册实例(&amp;J)...</translation>
    </message>
    <message>
        <source>Register a service and keep it alive from this app</source>
        <translation>注册服务并由本应用保活</translation>
    </message>
    <message>
        <source>Dupli&amp;cate...</source>
        <translation>创建副本(&amp;C)...</translation>
    </message>
    <message>
        <source>Register another instance with the same document</source>
        <translation>用相同的文档注册另一个实例</translation>
    </message>
    <message>
        <source>&amp;Inspect</source>
        <translation>检视(&amp;I)</translation>
    </message>
    <message>
        <source>Show the instance&apos;s document and key details</source>
        <translation>显示实例的文档和键详情</translation>
    </message>
    <message>
        <source>Pause heart&amp;beat</source>
        <translation>暂停心跳(&amp;B)</translation>
    </message>
    <message>
        <source>Pause or resume heartbeats for your selected registrations</source>
        <translation>暂停或恢复所选注册的心跳</translation>
    </message>
    <message>
        <source>&amp;Leave...</source>
        <translation>注销实例(&amp;L)...</translation>
    </message>
    <message>
        <source>&amp;Edit document...</source>
        <translation>编辑文档(&amp;E)...</translation>
    </message>
    <message>
        <source>Change the document in place, on its lease</source>
        <translation>就地更改文档，租约不变</translation>
    </message>
    <message>
        <source>Set wei&amp;ght...</source>
        <translation>设置权重(&amp;G)...</translation>
    </message>
    <message>
        <source>Change the share of traffic of the selected instances, hosts or services</source>
        <translation>更改所选实例、主机或服务的流量占比</translation>
    </message>
    <message>
        <source>D&amp;rain...</source>
        <translation>摘流(&amp;R)...</translation>
    </message>
    <message>
        <source>Take the selected instances, hosts or services out of traffic</source>
        <translation>让所选实例、主机或服务不再接收流量</translation>
    </message>
    <message>
        <source>U&amp;ndrain...</source>
        <translation>恢复流量(&amp;N)...</translation>
    </message>
    <message>
        <source>Put drained instances back into traffic</source>
        <translation>让已摘流的实例重新接收流量</translation>
    </message>
    <message>
        <source>C&amp;heck reachability...</source>
        <translation>检查可达性(&amp;H)...</translation>
    </message>
    <message>
        <source>Connect to the selected instances</source>
        <translation>连接所选实例</translation>
    </message>
    <message>
        <source>Copy &amp;URL</source>
        <translation>复制 URL(&amp;U)</translation>
    </message>
    <message>
        <source>Copy &amp;key</source>
        <translation>复制键(&amp;K)</translation>
    </message>
    <message>
        <source>Copy &amp;document</source>
        <translation>复制文档(&amp;D)</translation>
    </message>
    <message>
        <source>Copy ro&amp;ws</source>
        <translation>复制行(&amp;W)</translation>
    </message>
    <message>
        <source>Copy the selected rows for a spreadsheet</source>
        <translation>复制所选行，以便粘贴到电子表格</translation>
    </message>
    <message>
        <source>E&amp;xport instances...</source>
        <translation>导出实例(&amp;X)...</translation>
    </message>
    <message>
        <source>Export the instances that match the selection in the tree and the filter</source>
        <translation>导出符合服务树中的选择和筛选条件的实例</translation>
    </message>
    <message>
        <source>O&amp;pen URL</source>
        <translation>打开 URL(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Edit...</source>
        <translation>编辑(&amp;E)...</translation>
    </message>
    <message>
        <source>Edit a scenario and monitor its progress</source>
        <translation>编辑场景并查看其进度</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Save &amp;my registrations as a scenario...</source>
        <translation>将我的注册保存为场景(&amp;M)...</translation>
    </message>
    <message>
        <source>Save your registrations to a scenario file that can be run later</source>
        <translation>把你的注册保存为场景文件，供以后运行</translation>
    </message>
    <message>
        <source>&amp;Record a demo</source>
        <translation>录制演示(&amp;R)</translation>
    </message>
    <message>
        <source>Start recording the events of this demo session</source>
        <translation>开始录制此演示会话的事件</translation>
    </message>
    <message>
        <source>S&amp;ave the recording...</source>
        <translation>保存录制(&amp;A)...</translation>
    </message>
    <message>
        <source>Stop recording and save to an editable scenario file</source>
        <translation>停止录制并保存为可编辑的场景文件</translation>
    </message>
    <message>
        <source>&amp;Play a recording...</source>
        <translation>播放录制(&amp;P)...</translation>
    </message>
    <message>
        <source>Reset the demo and replay a recording</source>
        <translation>重置演示并回放录制</translation>
    </message>
    <message>
        <source>Play a&amp;t 2x speed...</source>
        <translation>以 2 倍速播放(&amp;T)...</translation>
    </message>
    <message>
        <source>Reset the demo and replay a recording at 2x speed</source>
        <translation>重置演示并以 2 倍速回放录制</translation>
    </message>
    <message>
        <source>Play at 10x sp&amp;eed...</source>
        <translation>以 10 倍速播放(&amp;E)...</translation>
    </message>
    <message>
        <source>Reset the demo and replay a recording at 10x speed</source>
        <translation>重置演示并以 10 倍速回放录制</translation>
    </message>
    <message>
        <source>&amp;Stop playing</source>
        <translation>停止播放(&amp;S)</translation>
    </message>
    <message>
        <source>Refres&amp;h</source>
        <translation>刷新(&amp;H)</translation>
    </message>
    <message>
        <source>Reload all instances now</source>
        <translation>立即重新加载所有实例</translation>
    </message>
    <message>
        <source>&amp;Pause</source>
        <translation>暂停(&amp;P)</translation>
    </message>
    <message>
        <source>Freeze the view; changes appear when you resume</source>
        <translation>冻结视图；恢复后再显示变更</translation>
    </message>
    <message>
        <source>&amp;Journal</source>
        <translation>事件日志(&amp;J)</translation>
    </message>
    <message>
        <source>Event history, newest first</source>
        <translation>事件历史，最新的在前</translation>
    </message>
    <message>
        <source>De&amp;mo panel</source>
        <translation>演示面板(&amp;M)</translation>
    </message>
    <message>
        <source>Show the demo&apos;s simulation controls</source>
        <translation>显示演示的模拟控件</translation>
    </message>
    <message>
        <source>Presen&amp;t</source>
        <translation>大屏模式(&amp;T)</translation>
    </message>
    <message>
        <source>Show a full-screen wall of services; press Escape to exit</source>
        <translation>全屏显示服务墙；按 Esc 退出</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>后退(&amp;B)</translation>
    </message>
    <message>
        <source>Go to the previous service or namespace</source>
        <translation>转到上一个服务或命名空间</translation>
    </message>
    <message>
        <source>F&amp;orward</source>
        <translation>前进(&amp;O)</translation>
    </message>
    <message>
        <source>&amp;Up</source>
        <translation>向上(&amp;U)</translation>
    </message>
    <message>
        <source>Go up to the namespace, or to all services</source>
        <translation>转到上级命名空间或所有服务</translation>
    </message>
    <message>
        <source>&amp;Next pane</source>
        <translation>下一个窗格(&amp;N)</translation>
    </message>
    <message>
        <source>Pre&amp;vious pane</source>
        <translation>上一个窗格(&amp;V)</translation>
    </message>
    <message>
        <source>Find &amp;anything...</source>
        <translation>全局搜索(&amp;A)...</translation>
    </message>
    <message>
        <source>Search actions, services, namespaces and connections by name</source>
        <translation>按名称搜索操作、服务、命名空间和连接</translation>
    </message>
    <message>
        <source>&amp;Filter</source>
        <translation>筛选(&amp;F)</translation>
    </message>
    <message>
        <source>Show on&amp;ly my registrations</source>
        <translation>只显示我的注册(&amp;L)</translation>
    </message>
    <message>
        <source>Show only instances registered by this app, across all services</source>
        <translation>在所有服务中只显示由本应用注册的实例</translation>
    </message>
    <message>
        <source>Sort the tree &amp;worst first</source>
        <translation>服务树按严重程度排序(&amp;W)</translation>
    </message>
    <message>
        <source>Sort namespaces and services by severity</source>
        <translation>按严重程度对命名空间和服务排序</translation>
    </message>
    <message>
        <source>Flash chan&amp;ges</source>
        <translation>高亮变更(&amp;G)</translation>
    </message>
    <message>
        <source>Briefly highlight instances that join or change</source>
        <translation>短暂高亮新注册或变更的实例</translation>
    </message>
    <message>
        <source>&amp;System default</source>
        <translation>跟随系统(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Light</source>
        <translation>浅色(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Dark</source>
        <translation>深色(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Guided tour</source>
        <translation>功能导览(&amp;G)</translation>
    </message>
    <message>
        <source>Learn the main features step by step</source>
        <translation>逐步了解主要功能</translation>
    </message>
    <message>
        <source>&amp;Legend</source>
        <translation>图例(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Keyboard shortcuts</source>
        <translation>键盘快捷键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;About</source>
        <translation>关于(&amp;A)</translation>
    </message>
    <message>
        <source>etcd registry browser</source>
        <translation>etcd 注册中心浏览器</translation>
    </message>
    <message>
        <source>Save again</source>
        <translation>再次保存</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 — etcd registry browser</source>
        <translation>%1 — etcd 注册中心浏览器</translation>
    </message>
    <message>
        <source>&amp;Quit anyway</source>
        <translation>仍然退出(&amp;Q)</translation>
    </message>
    <message>
        <source>Histor&amp;y</source>
        <translation>历史(&amp;Y)</translation>
    </message>
    <message>
        <source>Show what happened, also while this app was closed</source>
        <translation>显示发生过的事件，包括本应用关闭期间的</translation>
    </message>
    <message>
        <source>Co&amp;mpare...</source>
        <translation>比较(&amp;M)...</translation>
    </message>
    <message>
        <source>Cop&amp;y</source>
        <translation>复制(&amp;Y)</translation>
    </message>
    <message>
        <source>More</source>
        <translation>更多</translation>
    </message>
    <message>
        <source>Edit...</source>
        <translation>编辑...</translation>
    </message>
    <message>
        <source>Delete...</source>
        <translation>删除...</translation>
    </message>
    <message>
        <source>Previous tab</source>
        <translation>上一个标签页</translation>
    </message>
    <message>
        <source>E&amp;xport this view...</source>
        <translation>导出此视图(&amp;X)...</translation>
    </message>
    <message>
        <source>Export...</source>
        <translation>导出...</translation>
    </message>
    <message>
        <source>Open settings</source>
        <translation>打开设置</translation>
    </message>
    <message>
        <source>Sho&amp;w as services...</source>
        <translation>显示为服务(&amp;W)...</translation>
    </message>
    <message>
        <source>Save or correct a layout for keys in your own format</source>
        <translation>为自定义格式的键保存或更正布局</translation>
    </message>
    <message>
        <source>Si&amp;mulate</source>
        <translation>模拟(&amp;M)</translation>
    </message>
    <message>
        <source>Delete the keys of the selected instances</source>
        <translation>删除所选实例的键</translation>
    </message>
    <message>
        <source>Take back your last action</source>
        <translation>撤销上一次操作</translation>
    </message>
    <message>
        <source>Stop the scenario and let its instances leave</source>
        <translation>停止场景并注销其实例</translation>
    </message>
    <message>
        <source>Stop playback and let the recording&apos;s instances leave</source>
        <translation>停止回放并注销录制中的实例</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>手册(&amp;M)</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>编辑(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Undo last change</source>
        <translation>撤销上次更改(&amp;U)</translation>
    </message>
    <message>
        <source>Forget the losses of the selected services. Later ones count again, and a minimum stays.</source>
        <translation>不再计入所选服务已有的丢失。之后的丢失仍会计入，最少实例数保持不变。</translation>
    </message>
    <message>
        <source>Never report that the selected services are absent</source>
        <translation>所选服务缺席时不再报告</translation>
    </message>
    <message>
        <source>&amp;Must run...</source>
        <translation>必须运行(&amp;M)...</translation>
    </message>
    <message>
        <source>Set a minimum, below which the selected services raise an alarm</source>
        <translation>设置最少实例数，低于该值时所选服务会告警</translation>
    </message>
    <message>
        <source>No&amp;tify me about this service</source>
        <translation>接收此服务的通知(&amp;T)</translation>
    </message>
    <message>
        <source>Hide this registry</source>
        <translation>隐藏此注册中心</translation>
    </message>
    <message>
        <source>&amp;Monitoring...</source>
        <translation>监控方式(&amp;M)...</translation>
    </message>
    <message>
        <source>Show or change when the selected services raise an alarm</source>
        <translation>查看或更改所选服务何时触发告警</translation>
    </message>
    <message>
        <source>&amp;Accept as normal...</source>
        <translation>视为正常(&amp;A)...</translation>
    </message>
    <message>
        <source>Comes an&amp;d goes...</source>
        <translation>时有时无(&amp;D)...</translation>
    </message>
    <message>
        <source>Sc&amp;enario</source>
        <translation>场景(&amp;E)</translation>
    </message>
    <message>
        <source>&amp;Keys and leases</source>
        <translation>键和租约(&amp;K)</translation>
    </message>
    <message>
        <source>Show its k&amp;ey</source>
        <translation>显示其键(&amp;E)</translation>
    </message>
    <message>
        <source>Test connection...</source>
        <translation>测试连接...</translation>
    </message>
    <message>
        <source>Instance &amp;columns...</source>
        <translation>实例列(&amp;C)...</translation>
    </message>
    <message>
        <source>Clear the filter</source>
        <translation>清除筛选</translation>
    </message>
    <message>
        <source>&amp;Open...</source>
        <translation>打开(&amp;O)...</translation>
    </message>
    <message>
        <source>Open a scenario file</source>
        <translation>打开场景文件</translation>
    </message>
    <message>
        <source>Save a sna&amp;pshot...</source>
        <translation>保存快照(&amp;P)...</translation>
    </message>
    <message>
        <source>Save all instances with their unmasked documents, to compare with later or to import</source>
        <translation>保存所有实例及其未遮盖的文档，供以后比较或导入</translation>
    </message>
    <message>
        <source>Compare two clusters, namespaces, snapshots or moments by service</source>
        <translation>按服务比较两个集群、命名空间、快照或时刻</translation>
    </message>
    <message>
        <source>N&amp;otifications</source>
        <translation>通知(&amp;O)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Manual</name>
    <message>
        <source>register, discover and monitor services in etcd</source>
        <translation>在 etcd 中注册、发现和监控服务</translation>
    </message>
    <message>
        <source>A registry is a set of etcd keys in which service instances publish their addresses. Each instance keeps its key alive with heartbeats; the key expires when they stop. The native layout is that of the npm package etcd-registry 2.1.1. Use --layout for the registries of other frameworks.</source>
        <translation>注册中心是一组 etcd 键，服务实例在其中发布自己的地址。每个实例通过心跳为自己的键保活；心跳停止后键即过期。原生布局是 npm 包 etcd-registry 2.1.1 的布局。其他框架的注册中心请使用 --layout。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Members</name>
    <message>
        <source>not reachable from here</source>
        <translation>从本机不可达</translation>
    </message>
    <message>
        <source>has not started yet</source>
        <translation>尚未启动</translation>
    </message>
    <message>
        <source>not queried: the connection requires https</source>
        <translation>未查询：连接要求使用 https</translation>
    </message>
    <message>
        <source>this looks like the peer port (usually 2380); clients use 2379</source>
        <translation>这似乎是节点间通信端口（通常为 2380）；客户端应使用 2379</translation>
    </message>
    <message>
        <source>this port serves gRPC only; HTTP is served at --listen-client-http-urls</source>
        <translation>此端口只提供 gRPC；HTTP 在 --listen-client-http-urls 上提供</translation>
    </message>
    <message>
        <source>the server requires https</source>
        <translation>服务器要求使用 https</translation>
    </message>
    <message>
        <source>the server uses http, not https</source>
        <translation>服务器使用 http，而不是 https</translation>
    </message>
    <message>
        <source>a web server, not etcd (HTTP status %1)</source>
        <translation>是 Web 服务器，不是 etcd（HTTP 状态码 %1）</translation>
    </message>
    <message>
        <source>a web server, not etcd (%1, HTTP status %2)</source>
        <translation>是 Web 服务器，不是 etcd（%1，HTTP 状态码 %2）</translation>
    </message>
    <message>
        <source>the node is a learner: connect to a voting member</source>
        <translation>该节点是 Learner：请连接有投票权的成员</translation>
    </message>
    <message>
        <source>the JSON gateway is off (--enable-grpc-gateway=false)</source>
        <translation>JSON 网关已关闭（--enable-grpc-gateway=false）</translation>
    </message>
    <message>
        <source>belongs to another cluster</source>
        <translation>属于另一个集群</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::MissingEtcd</name>
    <message>
        <source>Co&amp;py</source>
        <translation>复制(&amp;P)</translation>
    </message>
    <message>
        <source>Copy the command</source>
        <translation>复制命令</translation>
    </message>
    <message>
        <source>Path to etcd (blank for the installed version)</source>
        <translation>etcd 的路径（留空则使用已安装的版本）</translation>
    </message>
    <message>
        <source>Path to the etcd executable</source>
        <translation>etcd 可执行文件的路径</translation>
    </message>
    <message>
        <source>Select fi&amp;le...</source>
        <translation>选择文件(&amp;L)...</translation>
    </message>
    <message>
        <source>Select the etcd executable</source>
        <translation>选择 etcd 可执行文件</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Moment</name>
    <message>
        <source>revision %1</source>
        <translation>修订版本 %1</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is in the future.</source>
        <translation>“%1”是将来的时间。</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a time or a revision. Use an age such as 90m, a time such as 18:02 or 2026-01-31T18:02, or rev:1234.</source>
        <translation>“%1”不是时间或修订版本。请使用 90m 这样的时长、18:02 或 2026-01-31T18:02 这样的时间，或 rev:1234。</translation>
    </message>
    <message>
        <source>M is ambiguous: write m for minutes, or d for days.</source>
        <translation>M 有歧义：分钟请写 m，天请写 d。</translation>
    </message>
    <message>
        <source>Its time zone is ambiguous: add an offset such as +08:00.</source>
        <translation>时区有歧义：请加上 +08:00 这样的偏移量。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::MomentPanel</name>
    <message>
        <source>Instances at that time</source>
        <translation>当时的实例</translation>
    </message>
    <message>
        <source>Document at that time</source>
        <translation>当时的文档</translation>
    </message>
    <message>
        <source>Select an instance to see its document as it was.</source>
        <translation>选择一个实例以查看它当时的文档。</translation>
    </message>
    <message>
        <source>State unknown for %1 of %2 registries.</source>
        <translation>%2 个注册中心中有 %1 个状态未知。</translation>
    </message>
    <message>
        <source>Past state, read-only: %1 at %2.</source>
        <translation>过去的状态（只读）：%2 时有 %1。</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>详情</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>The size limit has deleted changes, so documents may be older.</source>
        <translation>大小上限已删除部分变更，因此文档可能较旧。</translation>
    </message>
    <message>
        <source>From the shared history, which may have older documents.</source>
        <translation>来自共享历史，文档可能较旧。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::MonitoringDialog</name>
    <message>
        <source>Monitoring</source>
        <translation>监控方式</translation>
    </message>
    <message>
        <source>De&amp;fault</source>
        <translation>默认(&amp;F)</translation>
    </message>
    <message>
        <source>&amp;Must run:</source>
        <translation>必须运行(&amp;M)：</translation>
    </message>
    <message>
        <source>Minimum number of instances</source>
        <translation>最少实例数</translation>
    </message>
    <message>
        <source>Comes an&amp;d goes</source>
        <translation>时有时无(&amp;D)</translation>
    </message>
    <message>
        <source>Monitoring of %1 on %2</source>
        <translation>%2 上 %1 的监控方式</translation>
    </message>
    <message>
        <source>Losing instances raises an alarm or a question.</source>
        <translation>丢失实例会触发告警或待确认项。</translation>
    </message>
    <message>
        <source>Having fewer instances in traffic always raises an alarm.</source>
        <translation>接收流量的实例少于此数时总会触发告警。</translation>
    </message>
    <message>
        <source>For jobs: being absent raises no alarm.</source>
        <translation>适用于任务：没有实例时不触发告警。</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>If all instances crash, nothing will raise an alarm: not here, not in scripts and not in metrics.</source>
        <translation>即使所有实例崩溃，此处、脚本和指标中都不会有告警。</translation>
    </message>
    <message>
        <source>This can end the present alarm. Nothing is repaired.</source>
        <translation>这可能结束当前的告警，但不会修复任何问题。</translation>
    </message>
    <message>
        <source>The minimum will be lower.</source>
        <translation>最少实例数将降低。</translation>
    </message>
    <message>
        <source>The minimum will be removed.</source>
        <translation>最少实例数将被移除。</translation>
    </message>
    <message>
        <source>Fewer are in traffic now, so this raises an alarm.</source>
        <translation>当前接收流量的实例少于此数，因此会触发告警。</translation>
    </message>
    <message>
        <source>The pattern %2 then makes %1 optional: if all instances crash, nothing will raise an alarm.</source>
        <translation>之后通配模式 %2 会使 %1 成为可选服务：即使所有实例崩溃，也不会触发告警。</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>and %L1 more</source>
        <translation>及另外 %L1 个</translation>
    </message>
    <message>
        <source>Writing to etcd...</source>
        <translation>正在写入 etcd...</translation>
    </message>
    <message>
        <source>The shared setting of %1 takes precedence, unless you change it for everyone.</source>
        <translation>%1 的共享设置优先，除非你为所有人更改它。</translation>
    </message>
    <message>
        <source>The pattern %2 makes %1 optional. Set a minimum, or remove the pattern with: etcd-registry %3</source>
        <translation>模式 %2 使 %1 成为可选。请设置最小值，或用以下命令移除该模式：etcd-registry %3</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NewButton</name>
    <message>
        <source>↑ %1 new</source>
        <translation>↑ %1 个新增</translation>
    </message>
    <message>
        <source>%1 new</source>
        <translation>%1 个新增</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NewKeyDialog</name>
    <message>
        <source>New key</source>
        <translation>新建键</translation>
    </message>
    <message>
        <source>&amp;Key in v2</source>
        <translation>v2 中的键(&amp;K)</translation>
    </message>
    <message>
        <source>&amp;Key in v3</source>
        <translation>v3 中的键(&amp;K)</translation>
    </message>
    <message>
        <source>The key gets no TTL. Write other bytes as \xNN, and a backslash as \\.</source>
        <translation>该键不设 TTL。其他字节请写成 \xNN，反斜杠请写成 \\。</translation>
    </message>
    <message>
        <source>&amp;Enter the value...</source>
        <translation>输入值(&amp;E)...</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>A backslash must begin \\ or \xNN, with two hexadecimal digits.</source>
        <translation>反斜杠只能用于 \\ 或 \xNN（NN 为两位十六进制数字）。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NoServices</name>
    <message>
        <source>Join...</source>
        <translation>注册实例...</translation>
    </message>
    <message>
        <source>Other &amp;registries...</source>
        <translation>其他注册中心(&amp;R)...</translation>
    </message>
    <message>
        <source>Sho&amp;w as services...</source>
        <translation>显示为服务(&amp;W)...</translation>
    </message>
    <message>
        <source>Registry state unknown</source>
        <translation>注册中心状态未知</translation>
    </message>
    <message>
        <source>The registry was empty at the last update.</source>
        <translation>上次更新时注册中心为空。</translation>
    </message>
    <message>
        <source>Looking for registries...</source>
        <translation>正在查找注册中心...</translation>
    </message>
    <message>
        <source>No services are shown</source>
        <translation>未显示任何服务</translation>
    </message>
    <message>
        <source>You have hidden a registry of this cluster.</source>
        <translation>你隐藏了此集群的一个注册中心。</translation>
    </message>
    <message>
        <source>Services appear here automatically when they join.</source>
        <translation>服务注册后会自动显示在这里。</translation>
    </message>
    <message>
        <source>This registry is empty</source>
        <translation>此注册中心为空</translation>
    </message>
    <message>
        <source>No services were found</source>
        <translation>未找到服务</translation>
    </message>
    <message>
        <source>Services could not be read</source>
        <translation>无法读取服务</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Node</name>
    <message>
        <source>alarms unknown: %1</source>
        <translation>告警状态未知：%1</translation>
    </message>
    <message>
        <source>v3 over gRPC</source>
        <translation>v3（gRPC）</translation>
    </message>
    <message>
        <source>v3 through the JSON gateway</source>
        <translation>v3（JSON 网关）</translation>
    </message>
    <message>
        <source>v3 through the JSON gateway (%1)</source>
        <translation>v3（JSON 网关，%1）</translation>
    </message>
    <message>
        <source>the node does not serve the v3 API</source>
        <translation>该节点不提供 v3 API</translation>
    </message>
    <message>
        <source>the node status requires authentication</source>
        <translation>查询节点状态需要认证</translation>
    </message>
    <message>
        <source>the node status requires the root role</source>
        <translation>查询节点状态需要 root 角色</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NodeChangeModel</name>
    <message>
        <source>%1 became reachable again</source>
        <translation>%1 恢复可达</translation>
    </message>
    <message>
        <source>%1 became the leader</source>
        <translation>%1 成为 Leader</translation>
    </message>
    <message>
        <source>This app switched to %1</source>
        <translation>本应用已切换到 %1</translation>
    </message>
    <message>
        <source>This app switched from %1 to %2</source>
        <translation>本应用已从 %1 切换到 %2</translation>
    </message>
    <message>
        <source>This app lost its connection</source>
        <translation>本应用的连接已断开</translation>
    </message>
    <message>
        <source>This app reconnected to %1</source>
        <translation>本应用已重新连接到 %1</translation>
    </message>
    <message>
        <source>The cluster lost quorum</source>
        <translation>集群失去法定人数</translation>
    </message>
    <message>
        <source>The cluster regained quorum</source>
        <translation>集群恢复法定人数</translation>
    </message>
    <message>
        <source>The cluster was rebuilt</source>
        <translation>集群已重建</translation>
    </message>
    <message>
        <source>%1 was found unreachable</source>
        <translation>发现 %1 不可达</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NodeChecks</name>
    <message>
        <source>Use the client port instead.</source>
        <translation>请改用客户端端口。</translation>
    </message>
    <message>
        <source>Use the address from --listen-client-http-urls instead.</source>
        <translation>请改用 --listen-client-http-urls 中的地址。</translation>
    </message>
    <message>
        <source>Use https://, and set the ca, cert and key options if etcd requires them.</source>
        <translation>请使用 https://；若 etcd 有要求，还需设置 ca、cert 和 key 选项。</translation>
    </message>
    <message>
        <source>Use http:// for this endpoint.</source>
        <translation>请对此端点使用 http://。</translation>
    </message>
    <message>
        <source>Check the host and port. A proxy must forward all paths to etcd.</source>
        <translation>请检查主机和端口。代理必须把所有路径转发给 etcd。</translation>
    </message>
    <message>
        <source>Renew the certificate. New connections fail once it has expired.</source>
        <translation>请续期证书。证书过期后新连接将失败。</translation>
    </message>
    <message>
        <source>The server certificate is only valid until %1.</source>
        <translation>服务器证书的有效期仅到 %1。</translation>
    </message>
    <message>
        <source>The client certificate is only valid until %1.</source>
        <translation>客户端证书的有效期仅到 %1。</translation>
    </message>
    <message>
        <source>The database uses %1 of its %2 quota.</source>
        <translation>数据库已使用 %1，配额为 %2。</translation>
    </message>
    <message>
        <source>Compact and defragment etcd, or raise --quota-backend-bytes.</source>
        <translation>请对 etcd 进行压缩和碎片整理，或调大 --quota-backend-bytes。</translation>
    </message>
    <message>
        <source>The endpoint is unusable: %1.</source>
        <translation>端点不可用：%1。</translation>
    </message>
    <message>
        <source>The node is unreachable: %1.</source>
        <translation>节点不可达：%1。</translation>
    </message>
    <message>
        <source>Check the node and the network. If they are slow, raise timeout= in the connection string.</source>
        <translation>请检查节点和网络。若它们较慢，请调大连接字符串中的 timeout=。</translation>
    </message>
    <message>
        <source>Check that etcd is running and that the network allows the connection.</source>
        <translation>请确认 etcd 正在运行，且网络允许该连接。</translation>
    </message>
    <message>
        <source>A member advertises this address. Check that it is running, and check its --advertise-client-urls.</source>
        <translation>某个成员公布了此地址。请确认它正在运行，并检查其 --advertise-client-urls。</translation>
    </message>
    <message>
        <source>All nodes are reachable.</source>
        <translation>所有节点均可达。</translation>
    </message>
    <message>
        <source>The cluster is reached through a forwarded port or a balancer. Members not reachable from here, and not checked: %1.</source>
        <translation>当前通过端口转发或负载均衡器访问集群。从本机不可达、因而未检查的成员：%1。</translation>
    </message>
    <message>
        <source>With authentication enabled, the JSON gateway rejects client certificates that have a common name.</source>
        <translation>启用认证后，JSON 网关会拒绝带通用名称（CN）的客户端证书。</translation>
    </message>
    <message>
        <source>Use a client certificate without a common name.</source>
        <translation>请使用不带通用名称的客户端证书。</translation>
    </message>
    <message>
        <source>The TLS connection failed: %1.</source>
        <translation>TLS 连接失败：%1。</translation>
    </message>
    <message>
        <source>Check the URL scheme and the ca, cert and key files.</source>
        <translation>请检查 URL 的协议以及 ca、cert 和 key 文件。</translation>
    </message>
    <message>
        <source>Member %1 has not started yet.</source>
        <translation>成员 %1 尚未启动。</translation>
    </message>
    <message>
        <source>Start the member, or remove it from the cluster.</source>
        <translation>请启动该成员，或将其从集群中移除。</translation>
    </message>
    <message>
        <source>Member %1 advertises a loopback address, which is unreachable from other hosts.</source>
        <translation>成员 %1 公布的是回环地址，从其他主机不可达。</translation>
    </message>
    <message>
        <source>Set --advertise-client-urls to an address that clients can reach.</source>
        <translation>请将 --advertise-client-urls 设为客户端可以访问的地址。</translation>
    </message>
    <message>
        <source>The node %1.</source>
        <translation>该节点%1。</translation>
    </message>
    <message>
        <source>Remove the endpoints of other clusters from the connection string.</source>
        <translation>请从连接字符串中删除其他集群的端点。</translation>
    </message>
    <message>
        <source>This is a member&apos;s address. If the member lost its data, remove it and add it again.</source>
        <translation>这是某个成员的地址。若该成员丢失了数据，请将其移除后重新添加。</translation>
    </message>
    <message>
        <source>Member %1 is a learner: it does not vote and rejects most requests.</source>
        <translation>成员 %1 是 Learner：它不参与投票，并会拒绝大多数请求。</translation>
    </message>
    <message>
        <source>Connect to a voting member.</source>
        <translation>请连接有投票权的成员。</translation>
    </message>
    <message>
        <source>The server responds, but is not etcd.</source>
        <translation>服务器有响应，但不是 etcd。</translation>
    </message>
    <message>
        <source>Check that this is an etcd client URL.</source>
        <translation>请确认这是 etcd 的客户端 URL。</translation>
    </message>
    <message>
        <source>The v3 API of etcd %1 is not supported.</source>
        <translation>不支持 etcd %1 的 v3 API。</translation>
    </message>
    <message>
        <source>Upgrade etcd to 3.4 or later, or use api=v2.</source>
        <translation>请将 etcd 升级到 3.4 或更高版本，或使用 api=v2。</translation>
    </message>
    <message>
        <source>etcd %1 no longer has the v2 API.</source>
        <translation>etcd %1 已不再提供 v2 API。</translation>
    </message>
    <message>
        <source>Use api=v3.</source>
        <translation>请使用 api=v3。</translation>
    </message>
    <message>
        <source>The nodes run different etcd versions: %1.</source>
        <translation>各节点运行的 etcd 版本不同：%1。</translation>
    </message>
    <message>
        <source>Finish upgrading the cluster.</source>
        <translation>请完成集群升级。</translation>
    </message>
    <message>
        <source>The node&apos;s clock is %1 s ahead of the local clock.</source>
        <translation>节点时钟比本地时钟快 %1 秒。</translation>
    </message>
    <message>
        <source>The node&apos;s clock is %1 s behind the local clock.</source>
        <translation>节点时钟比本地时钟慢 %1 秒。</translation>
    </message>
    <message>
        <source>Synchronize both clocks with NTP. v2 expiry times and certificate validation depend on them.</source>
        <translation>请用 NTP 同步两边的时钟。v2 的过期时间和证书校验都依赖时钟。</translation>
    </message>
    <message>
        <source>The node clocks could not be checked.</source>
        <translation>无法检查节点时钟。</translation>
    </message>
    <message>
        <source>This node does not serve the v2 API, but other nodes do.</source>
        <translation>此节点不提供 v2 API，而其他节点提供。</translation>
    </message>
    <message>
        <source>Use api=v3 in all clients: etcd 3.6 removed the v2 API.</source>
        <translation>请在所有客户端中使用 api=v3：etcd 3.6 已移除 v2 API。</translation>
    </message>
    <message>
        <source>Start the node with --enable-v2, or use api=v3 in all clients.</source>
        <translation>请用 --enable-v2 启动该节点，或在所有客户端中使用 api=v3。</translation>
    </message>
    <message>
        <source>This node does not serve the v3 API: the JSON gateway is off (--enable-grpc-gateway=false).</source>
        <translation>此节点不提供 v3 API：JSON 网关已关闭（--enable-grpc-gateway=false）。</translation>
    </message>
    <message>
        <source>Restart the node without that flag, or use api=v2 if it is enabled.</source>
        <translation>请去掉该标志后重启节点；若已启用 v2，也可使用 api=v2。</translation>
    </message>
    <message>
        <source>The leader could not be checked.</source>
        <translation>无法检查 Leader。</translation>
    </message>
    <message>
        <source>Alarms could not be checked.</source>
        <translation>无法检查告警。</translation>
    </message>
    <message>
        <source>Alarms could not be checked: %1.</source>
        <translation>无法检查告警：%1。</translation>
    </message>
    <message>
        <source>No leader or no quorum: writes fail and nothing expires. Reachable nodes: %1 of %2.</source>
        <translation>没有 Leader 或不满足法定人数：写入会失败，键也不会过期。可达节点：%1 / %2。</translation>
    </message>
    <message>
        <source>Restart or reconnect the unavailable members. Quorum requires more than half of all voting members.</source>
        <translation>请重启或重新连接不可用的成员。法定人数要求超过半数的投票成员。</translation>
    </message>
    <message>
        <source>The cluster has raised an alarm: %1.</source>
        <translation>集群触发了告警：%1。</translation>
    </message>
    <message>
        <source>The v3 storage quota is exceeded: %1. The v2 API, which is in use, still accepts registrations.</source>
        <translation>已超出 v3 存储配额：%1。正在使用的 v2 API 仍可接受注册。</translation>
    </message>
    <message>
        <source>The storage quota is exceeded, so etcd rejects registrations: %1.</source>
        <translation>已超出存储配额，etcd 会拒绝注册：%1。</translation>
    </message>
    <message>
        <source>Compact and defragment etcd, then run etcdctl alarm disarm.</source>
        <translation>请对 etcd 进行压缩和碎片整理，然后运行 etcdctl alarm disarm。</translation>
    </message>
    <message>
        <source>Run etcdctl alarm list for details.</source>
        <translation>运行 etcdctl alarm list 查看详情。</translation>
    </message>
    <message>
        <source>Reads succeed, but watch events do not arrive. A proxy is probably buffering the responses.</source>
        <translation>读取成功，但收不到监听事件。很可能是代理缓冲了响应。</translation>
    </message>
    <message>
        <source>Disable response buffering (nginx: proxy_buffering off), or connect to etcd directly. If there is no proxy, raise timeout= and deadline=.</source>
        <translation>请关闭响应缓冲（nginx：proxy_buffering off），或直接连接 etcd。若没有代理，请调大 timeout= 和 deadline=。</translation>
    </message>
    <message>
        <source>Member %1 advertises %2, where it does not respond. Clients that sync their endpoints, such as go-zero, will fail from here.</source>
        <translation>成员 %1 通告的地址是 %2，但在该地址无响应。会同步端点的客户端（如 go-zero）从此处连接将失败。</translation>
    </message>
    <message>
        <source>Unless you connect through a forwarded port or a balancer, correct --advertise-client-urls.</source>
        <translation>如果不是通过转发端口或负载均衡器连接，请更正 --advertise-client-urls。</translation>
    </message>
    <message>
        <source>The members&apos; data differ: this one is at revision %1 and %2 is at revision %3, which replication lag does not explain.</source>
        <translation>成员的数据不一致：此成员的修订版本为 %1，而 %2 为 %3，复制延迟无法解释这一差异。</translation>
    </message>
    <message>
        <source>Confirm it with etcdctl endpoint hashkv --cluster, then replace the member that has the wrong data.</source>
        <translation>请用 etcdctl endpoint hashkv --cluster 确认，然后替换数据有误的成员。</translation>
    </message>
    <message>
        <source>Check that kubectl port-forward works with this context, namespace, target and port.</source>
        <translation>请检查 kubectl port-forward 能否使用此上下文、命名空间、目标和端口。</translation>
    </message>
    <message>
        <source>The cluster is split: this node and %1 have different leaders, so their clients see different data.</source>
        <translation>集群已分裂：此节点与 %1 的 Leader 不同，因此各自的客户端看到的数据不同。</translation>
    </message>
    <message>
        <source>Look for a member that was started with --force-new-cluster or restored alone. Stop the side with the wrong data, and add its members again.</source>
        <translation>请查找以 --force-new-cluster 启动或被单独恢复的成员。停止数据有误的一方，然后重新添加其成员。</translation>
    </message>
    <message>
        <source>Member %1 was removed from the cluster.</source>
        <translation>成员 %1 已从集群中移除。</translation>
    </message>
    <message>
        <source>Replace its address in the connection with that of a current member.</source>
        <translation>请在连接中将其地址替换为当前成员的地址。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NodeModel</name>
    <message>
        <source>No leader</source>
        <translation>无 Leader</translation>
    </message>
    <message>
        <source>Alarm</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Low space</source>
        <translation>空间不足</translation>
    </message>
    <message>
        <source>Cert. expiring</source>
        <translation>证书将到期</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>Reachable</source>
        <translation>可达</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>健康</translation>
    </message>
    <message>
        <source>Other cluster</source>
        <translation>其他集群</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>不可达</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>%1 (no quota)</source>
        <translation>%1（无配额）</translation>
    </message>
    <message>
        <source>%1 / %2 (assumed)</source>
        <translation>%1 / %2（假定）</translation>
    </message>
    <message>
        <source>%1 / %2 (%3%)</source>
        <translation>%1 / %2（%3%）</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Learner</source>
        <translation>Learner</translation>
    </message>
    <message>
        <source>Follower</source>
        <translation>Follower</translation>
    </message>
    <message>
        <source>No TLS</source>
        <translation>无 TLS</translation>
    </message>
    <message>
        <source>%1  %2</source>
        <translation>%1  %2</translation>
    </message>
    <message>
        <source>Result of the last status request from this app.</source>
        <translation>本应用最近一次状态请求的结果。</translation>
    </message>
    <message>
        <source>Round-trip time of the last request.</source>
        <translation>最近一次请求的往返时间。</translation>
    </message>
    <message>
        <source>Size of the v3 database. etcd rejects writes above the quota. If the node does not report its quota, the etcd default is assumed.</source>
        <translation>v3 数据库的大小。超出配额后 etcd 会拒绝写入。若节点未报告配额，则假定为 etcd 的默认值。</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Latency</source>
        <translation>延迟</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>角色</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Raft lag</source>
        <translation>Raft 滞后</translation>
    </message>
    <message>
        <source>Certificate expiry</source>
        <translation>证书到期</translation>
    </message>
    <message>
        <source>Last error</source>
        <translation>最近的错误</translation>
    </message>
    <message>
        <source>Not reachable from here</source>
        <translation>从本机不可达</translation>
    </message>
    <message>
        <source>Spare</source>
        <translation>备用</translation>
    </message>
    <message>
        <source>%1, spare</source>
        <translation>%1，备用</translation>
    </message>
    <message>
        <source>Writes go through the leader. A learner replicates them but does not vote. This app uses a spare only while no host of the connection works.</source>
        <translation>写入都经过 Leader。Learner 复制写入，但不参与投票。仅当连接中的主机都不可用时，本应用才使用备用成员。</translation>
    </message>
    <message>
        <source>Storage quota exceeded (NOSPACE alarm)</source>
        <translation>已超出存储配额（NOSPACE 告警）</translation>
    </message>
    <message>
        <source>Alarm: %1</source>
        <translation>告警：%1</translation>
    </message>
    <message>
        <source>Raft lag: %L1</source>
        <translation>Raft 滞后：%L1</translation>
    </message>
    <message>
        <source>Certificate valid until %1</source>
        <translation>证书有效期至 %1</translation>
    </message>
    <message>
        <source>Client certificate valid until %1</source>
        <translation>客户端证书有效期至 %1</translation>
    </message>
    <message>
        <source>This connection goes through a forwarded port or a load balancer, so the member&apos;s advertised address is not reachable from here.</source>
        <translation>此连接经过端口转发或负载均衡器，因此该成员通告的地址从本机不可达。</translation>
    </message>
    <message>
        <source>No alarms</source>
        <translation>无告警</translation>
    </message>
    <message>
        <source>Last error at %1: %2</source>
        <translation>最近的错误（%1）：%2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <comment>310 MiB of 2.0 GiB</comment>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>数据库</translation>
    </message>
    <message>
        <source>State unknown: not reachable from here</source>
        <translation>状态未知：从本机不可达</translation>
    </message>
    <message>
        <source>at least %1</source>
        <comment>at least 4 min</comment>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>Unreachable for %1</source>
        <translation>不可达，已持续 %1</translation>
    </message>
    <message>
        <source>Unreachable for %1: %2</source>
        <translation>不可达，已持续 %1：%2</translation>
    </message>
    <message>
        <source>No leader for %1</source>
        <translation>无 Leader，已持续 %1</translation>
    </message>
    <message>
        <source>Alarms unknown: %1</source>
        <translation>告警状态未知：%1</translation>
    </message>
    <message>
        <source>spare in use</source>
        <translation>备用，使用中</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>使用中</translation>
    </message>
    <message>
        <source>spare</source>
        <translation>备用</translation>
    </message>
    <message>
        <source>Added, but not started</source>
        <translation>已添加，但尚未启动</translation>
    </message>
    <message>
        <source>Removed</source>
        <translation>已移除</translation>
    </message>
    <message>
        <source>Removed from the cluster</source>
        <translation>已从集群中移除</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Nodes</name>
    <message>
        <source>was removed from the cluster</source>
        <translation>已从集群中移除</translation>
    </message>
    <message>
        <source>The cluster&apos;s members have changed, and no host of this connection leads to one. The next start will fail unless you name the current members: %1</source>
        <translation>集群成员已变更，此连接中的主机均不再指向任何成员。除非改用当前成员的地址，否则下次启动将失败：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NodesPanel</name>
    <message>
        <source>Nodes</source>
        <translation>节点</translation>
    </message>
    <message>
        <source>Copy &amp;endpoint</source>
        <translation>复制端点(&amp;E)</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>%1 of %2 reachable</source>
        <translation>%1 / %2 可达</translation>
    </message>
    <message>
        <source>%1 of %2 reachable from here</source>
        <translation>%1 / %2 从本机可达</translation>
    </message>
    <message>
        <source>Recent changes</source>
        <translation>最近的变化</translation>
    </message>
    <message>
        <source>None recorded</source>
        <translation>没有记录</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NoticeBar</name>
    <message>
        <source>Got it</source>
        <translation>知道了</translation>
    </message>
    <message>
        <source>Forge&amp;t</source>
        <translation>不再保留(&amp;T)</translation>
    </message>
    <message>
        <source>Register %1 on %2?</source>
        <translation>要在 %2 上注册 %1 吗？</translation>
    </message>
    <message>
        <source>Join agai&amp;n</source>
        <translation>重新注册(&amp;N)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::NotificationClicks</name>
    <message>
        <source>Show</source>
        <translation>显示</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Notifier</name>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 及另外 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>Quorum lost on %1</source>
        <translation>%1 已失去法定人数</translation>
    </message>
    <message>
        <source>Connection to %1 lost</source>
        <translation>与 %1 的连接已断开</translation>
    </message>
    <message>
        <source>Down on %1: %2</source>
        <translation>%1 上不可用：%2</translation>
    </message>
    <message>
        <source>Your registration was lost on %1: %2</source>
        <translation>你在 %1 上的注册已丢失：%2</translation>
    </message>
    <message>
        <source>Recovered on %1: %2</source>
        <translation>%1 上已恢复：%2</translation>
    </message>
    <message>
        <source>%1 is available again</source>
        <translation>%1 已恢复可用</translation>
    </message>
    <message>
        <source>%1. No desktop notification was shown: check that a notification service is running.</source>
        <translation>%1。未能显示桌面通知：请确认通知服务正在运行。</translation>
    </message>
    <message>
        <source>Incident on %1</source>
        <translation>%1 发生故障</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::OtherStoreNotice</name>
    <message>
        <source>Some instances exist only in the cluster&apos;s %1 keyspace.</source>
        <translation>部分实例只存在于集群的 %1 键空间中。</translation>
    </message>
    <message>
        <source>Show the&amp;m</source>
        <translation>显示这些实例(&amp;M)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::OwnChanges</name>
    <message>
        <source>%1 edited by this app</source>
        <translation>%1 已由本应用编辑</translation>
    </message>
    <message>
        <source>%1 drained by this app</source>
        <translation>%1 已由本应用摘流</translation>
    </message>
    <message>
        <source>%1 restored by this app</source>
        <translation>%1 已由本应用恢复</translation>
    </message>
    <message>
        <source>%1 deregistered by this app</source>
        <translation>%1 已由本应用注销</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::PageActions</name>
    <message>
        <source>Resume heart&amp;beat</source>
        <translation>恢复心跳(&amp;B)</translation>
    </message>
    <message>
        <source>Pause heart&amp;beat</source>
        <translation>暂停心跳(&amp;B)</translation>
    </message>
    <message>
        <source>&amp;Resume the view</source>
        <translation>恢复视图(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Pause the view</source>
        <translation>暂停视图(&amp;P)</translation>
    </message>
    <message>
        <source>I&amp;nspect</source>
        <translation>检视(&amp;N)</translation>
    </message>
    <message>
        <source>Undo %1 on %2?</source>
        <translation>要在 %2 上撤销“%1”吗？</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>撤销(&amp;U)</translation>
    </message>
    <message>
        <source>This registers the former address again.</source>
        <translation>这会重新注册原来的地址。</translation>
    </message>
    <message>
        <source>This deregisters what you registered.</source>
        <translation>这会注销你注册的实例。</translation>
    </message>
    <message>
        <source>Resume the heartbeat of %1 on %2?</source>
        <translation>要在 %2 上恢复 %1 的心跳吗？</translation>
    </message>
    <message>
        <source>Pause the heartbeat of %1 on %2?</source>
        <translation>要在 %2 上暂停 %1 的心跳吗？</translation>
    </message>
    <message>
        <source>Deregister the scenario&apos;s instances from %1?</source>
        <translation>要从 %1 注销该场景的实例吗？</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>Deregister your instances from %1?</source>
        <translation>要从 %1 注销你的实例吗？</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>&amp;Leave and disconnect</source>
        <translation>注销并断开连接(&amp;L)</translation>
    </message>
    <message>
        <source>&amp;Leave and quit</source>
        <translation>注销并退出(&amp;L)</translation>
    </message>
    <message>
        <source>Compare...</source>
        <translation>比较...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Palette</name>
    <message>
        <source>Find anything</source>
        <translation>全局搜索</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>名称</translation>
    </message>
    <message>
        <source>Search results</source>
        <translation>搜索结果</translation>
    </message>
    <message>
        <source>A service, host, action, connection or setting</source>
        <translation>服务、主机、操作、连接或设置</translation>
    </message>
    <message>
        <source>Enter runs it.</source>
        <translation>按回车键执行。</translation>
    </message>
    <message>
        <source>Enter opens it.</source>
        <translation>按回车键打开。</translation>
    </message>
    <message>
        <source>Open tab</source>
        <translation>已打开的标签页</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Saved connection</source>
        <translation>已保存的连接</translation>
    </message>
    <message>
        <source>Connection</source>
        <translation>连接</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>Searching...</source>
        <translation>正在搜索...</translation>
    </message>
    <message>
        <source>Nothing found. Try fewer words, or search in Keys.</source>
        <translation>未找到。请减少关键词，或在“键”中搜索。</translation>
    </message>
    <message>
        <source>Enter runs it. It asks before it writes.</source>
        <translation>按回车键执行。写入前会先询问。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Panels</name>
    <message>
        <source>&amp;Service tree</source>
        <translation>服务树(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Details</source>
        <translation>详情(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Journal</source>
        <translation>事件日志(&amp;J)</translation>
    </message>
    <message>
        <source>Details &amp;below the table</source>
        <translation>详情位于表格下方(&amp;B)</translation>
    </message>
    <message>
        <source>Journal on the &amp;right</source>
        <translation>事件日志位于右侧(&amp;R)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::PeriodPicker</name>
    <message>
        <source>Period</source>
        <translation>时段</translation>
    </message>
    <message>
        <source>Last 15 minutes</source>
        <translation>最近 15 分钟</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近一小时</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>最近 24 小时</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>Everything</source>
        <translation>全部</translation>
    </message>
    <message>
        <source>Between two times</source>
        <translation>两个时间之间</translation>
    </message>
    <message>
        <source>Start of the period</source>
        <translation>时段开始</translation>
    </message>
    <message>
        <source>End of the period</source>
        <translation>时段结束</translation>
    </message>
    <message>
        <source>to</source>
        <comment>between two times</comment>
        <translation>至</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 至 %2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::PlanDialog</name>
    <message>
        <source>Change</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>&amp;Weight</source>
        <translation>权重(&amp;W)</translation>
    </message>
    <message>
        <source>Reading the current values...</source>
        <translation>正在读取当前值...</translation>
    </message>
    <message>
        <source>Nothing was written, because the service has changed meanwhile. Check the list and confirm again.</source>
        <translation>未写入，因为服务在此期间发生了变化。请检查列表后再次确认。</translation>
    </message>
    <message>
        <source>Writing...</source>
        <translation>正在写入...</translation>
    </message>
    <message>
        <source>Try &amp;again</source>
        <translation>重试(&amp;A)</translation>
    </message>
    <message>
        <source>restore the key after its owner&apos;s next heartbeat</source>
        <translation>在所有者下次心跳后恢复键</translation>
    </message>
    <message>
        <source>Waiting for a heartbeat... Escape skips the rest.</source>
        <translation>正在等待心跳... 按 Esc 跳过其余实例。</translation>
    </message>
    <message>
        <source>Nothing can be changed. Escape closes.</source>
        <translation>没有可更改的内容。按 Esc 关闭。</translation>
    </message>
    <message>
        <source>Changed %1. The list says why the rest was not.</source>
        <translation>已更改 %1。其余未更改的原因见列表。</translation>
    </message>
    <message>
        <source>Enter a weight.</source>
        <translation>请输入权重。</translation>
    </message>
    <message>
        <source>Deta&amp;ils</source>
        <translation>详情(&amp;I)</translation>
    </message>
    <message>
        <source>%1 in %2?</source>
        <comment>an action in a cluster</comment>
        <translation>要在 %2 中%1吗？</translation>
    </message>
    <message>
        <source>These instances are not changed.</source>
        <translation>这些实例不会被更改。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::PreviousRegistrations</name>
    <message>
        <source>%1 Fix or delete the file to keep your test registrations.</source>
        <translation>%1请修复或删除该文件，以便保存测试注册。</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Your previous test registrations: %1. %2</source>
        <translation>上次的测试注册：%1。%2</translation>
    </message>
    <message>
        <source>Could not register %1. %2</source>
        <translation>无法注册 %1。%2</translation>
    </message>
    <message>
        <source>an entry has no registry, key or TTL</source>
        <translation>某个条目缺少注册中心、键或 TTL</translation>
    </message>
    <message>
        <source>%1 was skipped, because its key is registered already.</source>
        <translation>已跳过 %1，因为它的键已被注册。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Probe</name>
    <message>
        <source>it has no TCP address</source>
        <translation>它没有 TCP 地址</translation>
    </message>
    <message>
        <source>the path is invalid</source>
        <translation>路径无效</translation>
    </message>
    <message>
        <source>no response within %1 s</source>
        <translation>%1 秒内无响应</translation>
    </message>
    <message>
        <source>connected</source>
        <translation>已连接</translation>
    </message>
    <message>
        <source>Reachable</source>
        <translation>可达</translation>
    </message>
    <message>
        <source>Registered but not reachable</source>
        <translation>已注册但不可达</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>invalid response</source>
        <translation>响应无效</translation>
    </message>
    <message>
        <source>the server reports %1</source>
        <translation>服务器报告 %1</translation>
    </message>
    <message>
        <source>%1 (checked from outside Kubernetes)</source>
        <translation>%1（从 Kubernetes 集群外检查）</translation>
    </message>
    <message>
        <source>Serving</source>
        <translation>正在服务</translation>
    </message>
    <message>
        <source>Not serving</source>
        <translation>未提供服务</translation>
    </message>
    <message>
        <source>No health service</source>
        <translation>无健康检查服务</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>无响应</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
    <message>
        <source>the health service has no status for the whole server: the empty name is not registered</source>
        <translation>健康检查服务没有整个服务器的状态：空名称未注册</translation>
    </message>
    <message>
        <source>Connection refused</source>
        <translation>连接被拒绝</translation>
    </message>
    <message>
        <source>the response is not HTTP/1</source>
        <translation>响应不是 HTTP/1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProbeDialog</name>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Check reachability</source>
        <translation>检查可达性</translation>
    </message>
    <message>
        <source>The demo checks only loopback addresses.</source>
        <translation>演示只检查回环地址。</translation>
    </message>
    <message>
        <source>e.g. /healthz</source>
        <translation>如 /healthz</translation>
    </message>
    <message>
        <source>Leave blank to only open a TCP connection. The check runs from this machine, or through the connection&apos;s proxy or tunnel.</source>
        <translation>留空则只建立 TCP 连接。检查从本机发起，或经由连接的代理或隧道。</translation>
    </message>
    <message>
        <source>HTTP &amp;path</source>
        <translation>HTTP 路径(&amp;P)</translation>
    </message>
    <message>
        <source>C&amp;heck %1</source>
        <translation>检查 %1(&amp;H)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Enter a path that begins with /.</source>
        <translation>请输入以 / 开头的路径。</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 reachable, %2 not reachable, %3 not checked.</source>
        <translation>%1 个可达，%2 个不可达，%3 个未检查。</translation>
    </message>
    <message>
        <source>Call the &amp;gRPC health service instead</source>
        <translation>改为调用 gRPC 健康检查服务(&amp;G)</translation>
    </message>
    <message>
        <source>%1 serving, %2 failed, %3 unknown.</source>
        <translation>%1 个正在服务，%2 个失败，%3 个未知。</translation>
    </message>
    <message>
        <source>Not checked: it gets no traffic</source>
        <translation>未检查：该实例没有流量</translation>
    </message>
    <message>
        <source>&amp;Select the failed</source>
        <translation>选择失败的实例(&amp;S)</translation>
    </message>
    <message>
        <source>HTTP 404 may mean that the path is wrong.</source>
        <translation>HTTP 404 可能表示路径有误。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProblemDetails</name>
    <message>
        <source>What to do, and the evidence</source>
        <translation>处理建议和证据</translation>
    </message>
    <message>
        <source> </source>
        <comment>between sentences</comment>
        <translation> </translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProblemList</name>
    <message>
        <source>Affected</source>
        <translation>影响对象</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Alarm</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>待确认项</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>未检查</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>%L1 more are not listed. The exported table has all.</source>
        <translation>另有 %L1 项未列出。导出的表格包含全部内容。</translation>
    </message>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>%L1 more findings</source>
        <translation>另有 %L1 项发现</translation>
    </message>
    <message>
        <source>%L1 more degraded services</source>
        <translation>另有 %L1 个降级的服务</translation>
    </message>
    <message>
        <source>%L1 more services</source>
        <translation>另有 %L1 个服务</translation>
    </message>
    <message>
        <source>Was this intended?</source>
        <translation>这符合预期吗？</translation>
    </message>
    <message>
        <source>1 note</source>
        <translation>1 条备注</translation>
    </message>
    <message>
        <source>%L1 notes</source>
        <translation>%L1 条备注</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProblemMonitor</name>
    <message>
        <source>Shared history</source>
        <translation>共享历史</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Problems</name>
    <message>
        <source>If it was intended, use &quot;Accept as normal&quot;. If not, start the service again, or use &quot;Must run&quot; to raise an alarm.</source>
        <translation>如果这符合预期，请使用“视为正常”。否则请重新启动该服务，或使用“必须运行”来触发告警。</translation>
    </message>
    <message>
        <source>One more failure would stop the cluster</source>
        <translation>再有一个成员故障，集群就会停止</translation>
    </message>
    <message>
        <source>Restart the services that do not register again, or use &quot;Accept as normal&quot;.</source>
        <translation>请重启未重新注册的服务，或使用“视为正常”。</translation>
    </message>
    <message>
        <source>Missing since the cluster was rebuilt</source>
        <translation>集群重建后缺失</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1 is degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>A small or usual change. It needs no answer.</source>
        <translation>较小或常见的变化，无需答复。</translation>
    </message>
    <message>
        <source>If this answer is wrong, use &quot;Take back&quot;.</source>
        <translation>如果此答复有误，请使用“撤回”。</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 已消失</translation>
    </message>
    <message>
        <source>%1 is restarting</source>
        <translation>%1 正在反复重启</translation>
    </message>
    <message>
        <source>%1 is smaller</source>
        <translation>%1 规模缩小</translation>
    </message>
    <message>
        <source>It had %1</source>
        <translation>原有 %1</translation>
    </message>
    <message>
        <source>%1. Nobody saw why</source>
        <translation>%1。没有人看到原因</translation>
    </message>
    <message>
        <source>Key: %1</source>
        <translation>键：%1</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%L1 findings</source>
        <translation>%L1 项发现</translation>
    </message>
    <message>
        <source>Select one of its findings to see what to do.</source>
        <translation>选择其中一项发现，查看处理建议。</translation>
    </message>
    <message>
        <source>%1 failed a reachability check</source>
        <translation>%1 未通过可达性检查</translation>
    </message>
    <message>
        <source>Unless these versions should run side by side, finish the rollout or roll it back.</source>
        <translation>如果这些版本不应同时运行，请完成发布或将其回滚。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProblemsView</name>
    <message>
        <source>Problems</source>
        <translation>问题</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>Some checks are incomplete</source>
        <translation>部分检查未完成</translation>
    </message>
    <message>
        <source>No problems found</source>
        <translation>未发现问题</translation>
    </message>
    <message>
        <source>Nodes, services, heartbeats, documents and addresses are checked continuously.</source>
        <translation>节点、服务、心跳、文档和地址会被持续检查。</translation>
    </message>
    <message>
        <source>Show service</source>
        <translation>显示服务</translation>
    </message>
    <message>
        <source>Show instance</source>
        <translation>显示实例</translation>
    </message>
    <message>
        <source>Show %L1 instances</source>
        <translation>显示 %L1 个实例</translation>
    </message>
    <message>
        <source>Show nodes</source>
        <translation>显示节点</translation>
    </message>
    <message>
        <source>Mu&amp;st run...</source>
        <translation>必须运行(&amp;S)...</translation>
    </message>
    <message>
        <source>Forget this change. Later ones count again, and a minimum stays.</source>
        <translation>不再计入这次变化。之后的变化仍会计入，最少实例数保持不变。</translation>
    </message>
    <message>
        <source>Never report that the service is absent.</source>
        <translation>该服务缺席时不再报告。</translation>
    </message>
    <message>
        <source>Set a minimum, below which the service raises an alarm.</source>
        <translation>设置最少实例数，低于该值时服务会告警。</translation>
    </message>
    <message>
        <source>&amp;Accept as normal...</source>
        <translation>视为正常(&amp;A)...</translation>
    </message>
    <message>
        <source>Comes an&amp;d goes...</source>
        <translation>时有时无(&amp;D)...</translation>
    </message>
    <message>
        <source>Show in History</source>
        <translation>在历史中显示</translation>
    </message>
    <message>
        <source>Ta&amp;ke back...</source>
        <translation>撤回(&amp;K)...</translation>
    </message>
    <message>
        <source>Open host</source>
        <translation>打开主机</translation>
    </message>
    <message>
        <source>%L1 rows</source>
        <translation>%L1 行</translation>
    </message>
    <message>
        <source>Select a row to see what to do about it.</source>
        <translation>选择一行，查看处理建议。</translation>
    </message>
    <message>
        <source>Remove the answers that were given for everyone.</source>
        <translation>移除对所有人生效的答复。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProfileDialog</name>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Na&amp;me</source>
        <translation>名称(&amp;M)</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>文件夹</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>自动</translation>
    </message>
    <message>
        <source>e.g. %1</source>
        <translation>如 %1</translation>
    </message>
    <message>
        <source>Browse...</source>
        <translation>浏览...</translation>
    </message>
    <message>
        <source>Browse for %1</source>
        <translation>浏览以选择 %1</translation>
    </message>
    <message>
        <source>Select a file</source>
        <translation>选择文件</translation>
    </message>
    <message>
        <source>Leave blank to use the keychain or be prompted</source>
        <translation>留空则使用钥匙串或提示输入</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>Pass&amp;word</source>
        <translation>密码(&amp;W)</translation>
    </message>
    <message>
        <source>Client &amp;key</source>
        <translation>客户端私钥(&amp;K)</translation>
    </message>
    <message>
        <source>Key &amp;passphrase</source>
        <translation>私钥口令(&amp;P)</translation>
    </message>
    <message>
        <source>defaults to host</source>
        <translation>默认为主机名</translation>
    </message>
    <message>
        <source>Pro&amp;xy</source>
        <translation>代理(&amp;X)</translation>
    </message>
    <message>
        <source>SS&amp;H tunnel</source>
        <translation>SSH 隧道(&amp;H)</translation>
    </message>
    <message>
        <source>e.g. ops@bastion</source>
        <translation>如 ops@bastion</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>e.g. svc/etcd or pod/etcd-0</source>
        <translation>例如 svc/etcd 或 pod/etcd-0</translation>
    </message>
    <message>
        <source>e.g. default</source>
        <translation>例如 default</translation>
    </message>
    <message>
        <source>&amp;Quiet: raise no alarms for stops and restarts</source>
        <translation>静默：停止和重启不触发告警(&amp;Q)</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>地址(&amp;A)</translation>
    </message>
    <message>
        <source>One node is enough. You can also paste etcdctl&apos;s flags.</source>
        <translation>填写一个节点即可。也可以粘贴 etcdctl 的参数。</translation>
    </message>
    <message>
        <source>En&amp;vironment</source>
        <translation>环境(&amp;V)</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>开发环境</translation>
    </message>
    <message>
        <source>Optional. Press it again to unset it.</source>
        <translation>可选。再按一次可取消。</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>预发布环境</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>&amp;Read-only</source>
        <translation>只读(&amp;R)</translation>
    </message>
    <message>
        <source>Block all changes from this app</source>
        <translation>禁止本应用做任何更改</translation>
    </message>
    <message>
        <source>Si&amp;gn-in</source>
        <translation>登录(&amp;G)</translation>
    </message>
    <message>
        <source>T&amp;LS</source>
        <translation>TLS(&amp;L)</translation>
    </message>
    <message>
        <source>CA cert&amp;ificate</source>
        <translation>CA 证书(&amp;I)</translation>
    </message>
    <message>
        <source>Client certi&amp;ficate</source>
        <translation>客户端证书(&amp;F)</translation>
    </message>
    <message>
        <source>Server name</source>
        <translation>服务器名称</translation>
    </message>
    <message>
        <source>R&amp;oute</source>
        <translation>连接方式(&amp;O)</translation>
    </message>
    <message>
        <source>Ku&amp;bernetes context</source>
        <translation>Kubernetes 上下文(&amp;B)</translation>
    </message>
    <message>
        <source>Service or &amp;pod</source>
        <translation>Service 或 Pod(&amp;P)</translation>
    </message>
    <message>
        <source>Kubernetes runs kubectl port-forward, and needs one host above.</source>
        <translation>Kubernetes 方式将运行 kubectl port-forward，请在上方填写一个主机。</translation>
    </message>
    <message>
        <source>Mor&amp;e</source>
        <translation>更多(&amp;E)</translation>
    </message>
    <message>
        <source>Colo&amp;ur</source>
        <translation>颜色(&amp;U)</translation>
    </message>
    <message>
        <source>E&amp;xpected services</source>
        <translation>预期服务(&amp;X)</translation>
    </message>
    <message>
        <source>&amp;Details...</source>
        <translation>详情(&amp;D)...</translation>
    </message>
    <message>
        <source>&amp;Test</source>
        <translation>测试(&amp;T)</translation>
    </message>
    <message>
        <source>The test changes nothing on the cluster.</source>
        <translation>测试不会更改集群中的任何内容。</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>连接(&amp;N)</translation>
    </message>
    <message>
        <source>Save the connection, and open it</source>
        <translation>保存并打开连接</translation>
    </message>
    <message>
        <source>New connection</source>
        <translation>新建连接</translation>
    </message>
    <message>
        <source>Edit connection</source>
        <translation>编辑连接</translation>
    </message>
    <message>
        <source>This build has no keychain support.</source>
        <translation>此构建不支持钥匙串。</translation>
    </message>
    <message>
        <source>optional</source>
        <translation>可选</translation>
    </message>
    <message>
        <source>Will be saved in the system keychain.</source>
        <translation>将保存到系统钥匙串。</translation>
    </message>
    <message>
        <source>Quiet</source>
        <translation>静默</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Enter the user that this password belongs to.</source>
        <translation>请输入此密码所属的用户。</translation>
    </message>
    <message>
        <source>Testing...</source>
        <translation>正在测试...</translation>
    </message>
    <message>
        <source>This secret can&apos;t be saved. %1</source>
        <translation>无法保存此敏感信息。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ProfileList</name>
    <message>
        <source>No saved connections. Save one on the start page of etcd-registry-browser.</source>
        <translation>没有已保存的连接。请在 etcd-registry-browser 的起始页保存一个连接。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Profiles</name>
    <message>
        <source>the field &quot;%1&quot; appears twice</source>
        <translation>字段“%1”出现了两次</translation>
    </message>
    <message>
        <source>unknown field &quot;%1&quot; (use %2; for read-only, add ?readonly=true to the connection)</source>
        <translation>未知字段“%1”（请使用 %2；如需只读，请在连接中添加 ?readonly=true）</translation>
    </message>
    <message>
        <source>it is not a JSON object</source>
        <translation>它不是 JSON 对象</translation>
    </message>
    <message>
        <source>it has no name</source>
        <translation>它没有名称</translation>
    </message>
    <message>
        <source>&quot;environment&quot; must be &quot;development&quot;, &quot;staging&quot; or &quot;production&quot;</source>
        <translation>“environment”必须是“development”、“staging”或“production”</translation>
    </message>
    <message>
        <source>%1 at line %2, column %3</source>
        <translation>%1，位于第 %2 行第 %3 列</translation>
    </message>
    <message>
        <source>it has no saved connections</source>
        <translation>其中没有已保存的连接</translation>
    </message>
    <message>
        <source>it was written by a newer version of this program</source>
        <translation>它由本程序的更新版本写入</translation>
    </message>
    <message>
        <source>connection %1 is not valid: %2</source>
        <translation>第 %1 个连接无效：%2</translation>
    </message>
    <message>
        <source>Development</source>
        <translation>开发环境</translation>
    </message>
    <message>
        <source>Staging</source>
        <translation>预发布环境</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>生产环境</translation>
    </message>
    <message>
        <source>The saved connections can&apos;t be used. %1 The file was not changed.</source>
        <translation>无法使用已保存的连接。%1 文件未被更改。</translation>
    </message>
    <message>
        <source>The saved connections in %1 can&apos;t be used: %2. The file was not changed.</source>
        <translation>无法使用 %1 中已保存的连接：%2。文件未被更改。</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>A connection named %1 already exists. Choose another name.</source>
        <translation>已存在名为 %1 的连接。请另选名称。</translation>
    </message>
    <message>
        <source>%1 was changed in another window. Cancel, and edit it again.</source>
        <translation>%1 已在另一个窗口中被更改。请取消后重新编辑。</translation>
    </message>
    <message>
        <source>Nothing was imported: %1.</source>
        <translation>未导入任何内容：%1。</translation>
    </message>
    <message>
        <source>No saved connection is named &quot;%1&quot;. It may have been renamed or removed.</source>
        <translation>没有名为“%1”的已保存连接。它可能已被重命名或移除。</translation>
    </message>
    <message>
        <source>&quot;expect&quot; must be the path of a file</source>
        <translation>&quot;expect&quot; 必须是文件路径</translation>
    </message>
    <message>
        <source>Not set</source>
        <translation>未设置</translation>
    </message>
    <message>
        <source>&quot;quiet&quot; must be true or false</source>
        <translation>&quot;quiet&quot; 必须是 true 或 false</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Publisher</name>
    <message>
        <source>%1 is not shared, because a newer release wrote its shared history. Upgrade this program, or delete %2.</source>
        <translation>%1 未被共享，因为其共享历史由较新的版本写入。请升级本程序，或删除 %2。</translation>
    </message>
    <message>
        <source>%1 is not shared, because it does not fit into 16 MiB. Record fewer registries, or the one namespace that matters most.</source>
        <translation>%1 未被共享，因为它超出了 16 MiB。请减少记录的注册中心，或只记录最重要的那个命名空间。</translation>
    </message>
    <message>
        <source>%1 is not shared, because its key contains a secret. Other machines may miss its losses. Remove the secret from the key.</source>
        <translation>%1 未被共享，因为它的键含有敏感信息。其他机器可能会漏掉它的丢失。请从键中移除敏感信息。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Pulse</name>
    <message>
        <source>this machine was suspended</source>
        <translation>本机曾被挂起</translation>
    </message>
    <message>
        <source>another connection to the node went silent</source>
        <translation>与该节点的另一个连接已无响应</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Reachability</name>
    <message>
        <source>Nothing responded, so this machine may be outside the services&apos; network. The failures count against no service.</source>
        <translation>没有任何实例响应，本机可能不在服务所在的网络中。这些失败不计入任何服务。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Rebase</name>
    <message>
        <source>Another client has changed %1 meanwhile. Check it and try again.</source>
        <translation>另一个客户端在此期间修改了 %1。请检查后重试。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Another client has changed the document meanwhile. Check it and try again.</source>
        <translation>另一个客户端在此期间修改了文档。请检查后重试。</translation>
    </message>
    <message>
        <source>The instance was registered again meanwhile, or has another address. Check it and try again.</source>
        <translation>该实例在此期间已重新注册，或地址已改变。请检查后重试。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Recordings</name>
    <message>
        <source>Recording started. Save the recording to stop.</source>
        <translation>已开始录制。保存录制即可停止。</translation>
    </message>
    <message>
        <source>demo.json</source>
        <translation>demo.json</translation>
    </message>
    <message>
        <source>Save as...</source>
        <translation>另存为...</translation>
    </message>
    <message>
        <source>&amp;Try again</source>
        <translation>重试(&amp;T)</translation>
    </message>
    <message>
        <source>%1 can&apos;t be played. %2</source>
        <translation>无法播放 %1。%2</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Registration</name>
    <message>
        <source>Write permission for its key was revoked.</source>
        <translation>其键的写权限已被撤销。</translation>
    </message>
    <message>
        <source>No heartbeat was sent in time. This machine was suspended or is overloaded.</source>
        <translation>未能及时发送心跳。本机曾被挂起或负载过高。</translation>
    </message>
    <message>
        <source>No heartbeat succeeded within the TTL.</source>
        <translation>TTL 内没有一次心跳成功。</translation>
    </message>
    <message>
        <source>Its key was deleted or overwritten by another client.</source>
        <translation>其键被其他客户端删除或覆盖。</translation>
    </message>
    <message>
        <source>Its v2 directory expired or was deleted.</source>
        <translation>其 v2 目录已过期或被删除。</translation>
    </message>
    <message>
        <source>%1 was taken from another client&apos;s lease, %2. That client no longer keeps the key alive, and may not re-register until it restarts.</source>
        <translation>%1 已从其他客户端的租约 %2 上接管。该客户端不再为此键保活，且在重启前可能不会重新注册。</translation>
    </message>
    <message>
        <source>Skipped %1: it is on another client&apos;s lease, %2.</source>
        <translation>已跳过 %1：它绑定在其他客户端的租约 %2 上。</translation>
    </message>
    <message>
        <source>Skipped %1: another client has registered it.</source>
        <translation>已跳过 %1：其他客户端已注册此键。</translation>
    </message>
    <message>
        <source>Skipped %1: it exists and stays permanent.</source>
        <translation>已跳过 %1：此键已存在，并保持永久。</translation>
    </message>
    <message>
        <source>Skipped %1: it exists, and read permission is needed to see who owns it.</source>
        <translation>已跳过 %1：该键已存在，需要读权限才能确定其所有者。</translation>
    </message>
    <message>
        <source>Its key exists, and read permission is needed to see who owns it. Waiting until the key has gone.</source>
        <translation>其键已存在，需要读权限才能查看其注册方。正在等待该键消失。</translation>
    </message>
    <message>
        <source>Its key is a permanent entry, which stays as it is. Waiting until that entry is deleted.</source>
        <translation>其键是永久条目，将保持不变。正在等待该条目被删除。</translation>
    </message>
    <message>
        <source>Another client revoked its lease, or etcd was restored.</source>
        <translation>其租约被其他客户端撤销，或 etcd 已从备份恢复。</translation>
    </message>
    <message>
        <source>Its key is deleted, which drains it in this framework. Undrain it, or restart it.</source>
        <translation>它的键已被删除，在此框架中这等同于摘流。请恢复流量，或重启它。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistrationModel</name>
    <message>
        <source>%1, expired</source>
        <translation>%1，已过期</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>URL</source>
        <translation>URL</translation>
    </message>
    <message>
        <source>Last heartbeat</source>
        <translation>上次心跳</translation>
    </message>
    <message>
        <source>Heartbeats</source>
        <translation>心跳</translation>
    </message>
    <message>
        <source>Missed</source>
        <translation>错过次数</translation>
    </message>
    <message>
        <source>TTL</source>
        <translation>TTL</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>原因</translation>
    </message>
    <message>
        <source>Joining</source>
        <translation>注册中</translation>
    </message>
    <message>
        <source>Late</source>
        <translation>心跳延迟</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>Rejoining</source>
        <translation>重新注册中</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>Leaving</source>
        <translation>注销中</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>已注销</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>健康</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistriesDialog</name>
    <message>
        <source>Registries on %1</source>
        <translation>%1 上的注册中心</translation>
    </message>
    <message>
        <source>Framework</source>
        <translation>框架</translation>
    </message>
    <message>
        <source>Key prefix</source>
        <translation>键前缀</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Registries</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Sampling keys...</source>
        <translation>正在对键采样...</translation>
    </message>
    <message>
        <source>&amp;Show only this one</source>
        <translation>只显示这一个(&amp;S)</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>%1 or more</source>
        <translation>至少 %1</translation>
    </message>
    <message>
        <source>No registry was found.</source>
        <translation>未找到注册中心。</translation>
    </message>
    <message>
        <source>Tick the registries to show. This connection remembers your choice.</source>
        <translation>勾选要显示的注册中心。此连接会记住你的选择。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Registry</name>
    <message>
        <source>Only an instance from a listing can be replaced.</source>
        <translation>只能替换来自列表的实例。</translation>
    </message>
    <message>
        <source>leaveOnQuit() needs a registry of the main thread. Call shutDown() before the registry&apos;s thread ends.</source>
        <translation>leaveOnQuit() 需要主线程中的 Registry。请在 Registry 所在线程结束之前调用 shutDown()。</translation>
    </message>
    <message>
        <source>%1 could not be deregistered, and will expire.</source>
        <translation>%1 未能注销，将会过期。</translation>
    </message>
    <message>
        <source>This Registry is closed, because its thread or the application has ended.</source>
        <translation>此 Registry 已关闭，因为它所在的线程或应用程序已结束。</translation>
    </message>
    <message>
        <source>A Registry works only in the thread that created it. Create it in the thread that uses it, instead of moving it there.</source>
        <translation>Registry 只能在创建它的线程中使用。请在使用它的线程中创建，不要把它移到该线程。</translation>
    </message>
    <message>
        <source>%1 is not registered. %2</source>
        <translation>%1 未注册。%2</translation>
    </message>
    <message>
        <source>read permission is needed to see who owns it</source>
        <translation>需要读权限才能查看其注册方</translation>
    </message>
    <message>
        <source>its owner may be running, and would not register again</source>
        <translation>其注册方可能仍在运行，且不会重新注册</translation>
    </message>
    <message>
        <source>it is a permanent entry with a different document</source>
        <translation>它是文档不同的永久条目</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistryChecks</name>
    <message numerus="yes">
        <source>(%n instances)</source>
        <translation>
            <numerusform>（%n 个实例）</numerusform>
        </translation>
    </message>
    <message>
        <source>Remove the directory&apos;s TTL (etcdctl updatedir in etcd 3.4), or register in a directory without a TTL.</source>
        <translation>请去掉目录的 TTL（etcd 3.4 中用 etcdctl updatedir），或注册到没有 TTL 的目录中。</translation>
    </message>
    <message>
        <source>The key has no TTL, so it stays registered if the service dies.</source>
        <translation>该键没有 TTL，即使服务已停止也会保持注册。</translation>
    </message>
    <message>
        <source>If the service is dead, delete the key. Otherwise register it with a TTL.</source>
        <translation>若服务已停止，请删除该键；否则请带 TTL 注册。</translation>
    </message>
    <message>
        <source>The key is not valid UTF-8. It is shown with � and cannot be deregistered or exported by that name.</source>
        <translation>该键不是有效的 UTF-8。显示时会带有 �，且无法按此名称注销或导出。</translation>
    </message>
    <message>
        <source>Delete the key with etcdctl.</source>
        <translation>请用 etcdctl 删除该键。</translation>
    </message>
    <message>
        <source>The value is not a JSON object.</source>
        <translation>该值不是 JSON 对象。</translation>
    </message>
    <message>
        <source>Delete the key, or replace its value with a valid document.</source>
        <translation>请删除该键，或将其值替换为有效的文档。</translation>
    </message>
    <message>
        <source>The value is invalid: a field is missing, has the wrong type or contradicts the key.</source>
        <translation>该值无效：有字段缺失、类型错误或与键矛盾。</translation>
    </message>
    <message>
        <source>Delete the key, or fix the service and register it again.</source>
        <translation>请删除该键，或修复服务后重新注册。</translation>
    </message>
    <message>
        <source>The key does not have the form namespace/service/SHA-1.</source>
        <translation>该键不符合“命名空间 / 服务 /SHA-1”的格式。</translation>
    </message>
    <message>
        <source>The key does not match the document&apos;s name and URL, so clients cannot update or deregister it.</source>
        <translation>键与文档的名称和 URL 不匹配，客户端无法更新或注销它。</translation>
    </message>
    <message>
        <source>Delete the key and register the instance again. Do not edit its name or URL in place.</source>
        <translation>请删除该键并重新注册实例。不要就地编辑其名称或 URL。</translation>
    </message>
    <message>
        <source>These service names share a key prefix, so a lookup of one also returns the others: %1.</source>
        <translation>这些服务名共用一个键前缀，查找其中一个时也会返回其他服务：%1。</translation>
    </message>
    <message>
        <source>Use names that differ in ASCII letters or digits.</source>
        <translation>请使用 ASCII 字母或数字不同的名称。</translation>
    </message>
    <message>
        <source>The record is hidden: a DNS query for its name returns only the keys under it.</source>
        <translation>该记录被遮蔽：对其名称的 DNS 查询只返回其下的键。</translation>
    </message>
    <message>
        <source>Move the record to a key under its name, such as x1.</source>
        <translation>请把记录移到其名称之下的键，例如 x1。</translation>
    </message>
    <message>
        <source>The host is a loopback address, which is unreachable from other hosts.</source>
        <translation>主机是回环地址，从其他主机不可达。</translation>
    </message>
    <message>
        <source>Register with an address that other hosts can reach.</source>
        <translation>请使用其他主机可以访问的地址注册。</translation>
    </message>
    <message>
        <source>The host is a wildcard address, which clients cannot connect to.</source>
        <translation>主机是通配地址，客户端无法连接。</translation>
    </message>
    <message>
        <source>Register the host&apos;s own address, not the listen address.</source>
        <translation>请注册主机自己的地址，而不是监听地址。</translation>
    </message>
    <message>
        <source>The IPv6 address is not enclosed in brackets.</source>
        <translation>IPv6 地址没有用方括号括起。</translation>
    </message>
    <message>
        <source>Use [address]:port in the host and url fields.</source>
        <translation>请在 host 和 url 字段中使用 [地址]:端口的形式。</translation>
    </message>
    <message>
        <source>The URL is invalid.</source>
        <translation>URL 无效。</translation>
    </message>
    <message>
        <source>Register with a URL such as http://host:port.</source>
        <translation>请使用 http://host:port 这样的 URL 注册。</translation>
    </message>
    <message>
        <source>The URL contradicts the host, hostname or port field, so clients may use different addresses.</source>
        <translation>URL 与 host、hostname 或 port 字段矛盾，各客户端可能使用不同的地址。</translation>
    </message>
    <message>
        <source>Register with the same address in all fields.</source>
        <translation>注册时请在所有字段中使用同一地址。</translation>
    </message>
    <message>
        <source>The address has no port.</source>
        <translation>地址没有端口。</translation>
    </message>
    <message>
        <source>Register with the port that the service listens on.</source>
        <translation>请使用服务监听的端口注册。</translation>
    </message>
    <message>
        <source>The directory expires in %1 s, which deletes all instances in it, including healthy ones.</source>
        <translation>目录将在 %1 秒后过期，届时其中所有实例都会被删除，包括健康的实例。</translation>
    </message>
    <message>
        <source>A parent directory is about to expire, which deletes the key.</source>
        <translation>上级目录即将过期，届时该键会被删除。</translation>
    </message>
    <message>
        <source>The heartbeat of %1 is late.</source>
        <translation>%1 的心跳已延迟。</translation>
    </message>
    <message numerus="yes">
        <source>The heartbeats of %n instances are late, such as %1.</source>
        <translation>
            <numerusform>%n 个实例的心跳已延迟，例如 %1。</numerusform>
        </translation>
    </message>
    <message>
        <source>Check that the process is running and can reach etcd.</source>
        <translation>请确认进程正在运行且能访问 etcd。</translation>
    </message>
    <message>
        <source>The leases of %1 of %2 instances were not checked.</source>
        <translation>%2 个实例中有 %1 个的租约未检查。</translation>
    </message>
    <message>
        <source>The active weights add up to 0 or less, which crashes clients that select by weight.</source>
        <translation>活动实例的权重之和小于或等于 0，这会使按权重选择的客户端崩溃。</translation>
    </message>
    <message>
        <source>Set a weight above 0.</source>
        <translation>请设置大于 0 的权重。</translation>
    </message>
    <message>
        <source>The key has outlived its instance, and will apply to the next instance in its place.</source>
        <translation>该键所属的实例已不存在，它将作用于该位置上的下一个实例。</translation>
    </message>
    <message>
        <source>If a drain left it behind, undrain the service. Otherwise delete it with etcdctl.</source>
        <translation>如果它是摘流遗留的，请对该服务恢复流量；否则请用 etcdctl 删除。</translation>
    </message>
    <message>
        <source>The key does not match the key pattern of %1, so it is not listed as an instance.</source>
        <translation>该键不符合 %1 的键模式，因此未列为实例。</translation>
    </message>
    <message>
        <source>About %1 leases have no keys.</source>
        <translation>约有 %1 个租约没有键。</translation>
    </message>
    <message>
        <source>Look for a client that requests a new lease for each write, and does not revoke the previous one.</source>
        <translation>请查找每次写入都申请新租约且不撤销旧租约的客户端。</translation>
    </message>
    <message>
        <source>%1 takes the address from: %2.</source>
        <translation>%1 的地址取自：%2。</translation>
    </message>
    <message>
        <source>The host is a link-local address, which is unreachable from other networks.</source>
        <translation>主机是链路本地地址，从其他网络不可达。</translation>
    </message>
    <message>
        <source>Unlike other instances, the host is in Docker&apos;s default bridge network, 172.17.0.0/16, which other hosts usually cannot reach.</source>
        <translation>与其他实例不同，该主机位于 Docker 的默认桥接网络 172.17.0.0/16 中，通常从其他主机不可达。</translation>
    </message>
    <message>
        <source>The address has no host, or has port 0, so clients cannot connect to it.</source>
        <translation>地址没有主机或端口为 0，客户端无法连接。</translation>
    </message>
    <message>
        <source>The same address is registered under three or more keys.</source>
        <translation>同一地址注册在三个或更多键下。</translation>
    </message>
    <message>
        <source>Check whether a process keeps registering again, or several processes register one address.</source>
        <translation>请检查是否有进程反复注册，或多个进程注册了同一地址。</translation>
    </message>
    <message>
        <source>If the key has a format of its own, describe that with Show as services or detect --save.</source>
        <translation>如果该键有自己的格式，请用“显示为服务”或 detect --save 描述它。</translation>
    </message>
    <message>
        <source>The key starts with a slash, so the framework does not see it.</source>
        <translation>该键以斜杠开头，因此框架看不到它。</translation>
    </message>
    <message>
        <source>Write the key without the leading slash.</source>
        <translation>请写入不带前导斜杠的键。</translation>
    </message>
    <message>
        <source>Check the name, host and port that the service registers.</source>
        <translation>请检查服务注册的名称、主机和端口。</translation>
    </message>
    <message>
        <source>One of the endpoints has a wildcard host, no host or port 0, so clients cannot connect to it.</source>
        <translation>其中一个端点使用通配地址、缺少主机或端口为 0，因此客户端无法连接。</translation>
    </message>
    <message>
        <source>Write conflict: two running clients register this key, so one hides the other.</source>
        <translation>写入冲突：两个运行中的客户端注册了此键，其中一个会遮盖另一个。</translation>
    </message>
    <message>
        <source>Register one of them with a different instance ID, port or name.</source>
        <translation>请用不同的实例 ID、端口或名称注册其中一个。</translation>
    </message>
    <message>
        <source>If the service is dead, delete the key with Leave. If the entry is meant to be permanent, use &quot;Accept as normal&quot;. Otherwise register it with a TTL.</source>
        <translation>如果服务已停止，请用“注销实例”删除该键。如果它本应是永久的，请使用“视为正常”。否则请带 TTL 注册。</translation>
    </message>
    <message>
        <source>If the key has a format of its own, describe it with Show as services in the Keys view.</source>
        <translation>如果该键有自己的格式，请在“键”视图中通过“显示为服务”来描述。</translation>
    </message>
    <message>
        <source>Delete the key with Leave, or register the instance again with a valid document.</source>
        <translation>请用“注销实例”删除该键，或使用有效的文档重新注册实例。</translation>
    </message>
    <message>
        <source>Correct the document with Edit, or delete the key with Leave. Then fix the service that wrote it.</source>
        <translation>请用“编辑文档”更正文档，或用“注销实例”删除该键。然后修复写入它的服务。</translation>
    </message>
    <message>
        <source>Delete the key with Leave, and register the instance again. Do not edit its name or URL in place.</source>
        <translation>请用“注销实例”删除该键，然后重新注册实例。不要直接修改其名称或 URL。</translation>
    </message>
    <message>
        <source>The server&apos;s address is deleted, but its weight remains, so its share of the requests fails.</source>
        <translation>服务器的地址已删除，但权重仍在，因此分给它的请求会失败。</translation>
    </message>
    <message>
        <source>Undrain it, which deletes the weight.</source>
        <translation>请对其恢复流量，这会删除该权重。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistryList</name>
    <message>
        <source>The search for registries failed, so some may be missing. %1</source>
        <translation>查找注册中心失败，可能有遗漏。%1</translation>
    </message>
    <message>
        <source>%1 is not up to date. %2</source>
        <translation>%1 不是最新的。%2</translation>
    </message>
    <message>
        <source>%1 can&apos;t be shown. %2</source>
        <translation>无法显示 %1。%2</translation>
    </message>
    <message>
        <source>The file of the layout %1 is faulty, so its services may be missing.</source>
        <translation>布局 %1 的文件有误，因此可能缺少其服务。</translation>
    </message>
    <message>
        <source>etcd no longer serves the v2 API, which npm&apos;s services need. Start it with --enable-v2 or, if v2 is retired, add api=v3 to the connection.</source>
        <translation>etcd 已不再提供 v2 API，而 npm 的服务需要它。请使用 --enable-v2 启动 etcd；如果 v2 已停用，请在连接中添加 api=v3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistryModel</name>
    <message>
        <source>1 registry is hidden</source>
        <translation>已隐藏 1 个注册中心</translation>
    </message>
    <message>
        <source>%L1 registries are hidden</source>
        <translation>已隐藏 %L1 个注册中心</translation>
    </message>
    <message>
        <source>Join replaced an existing registration.</source>
        <translation>此次注册替换了已有的注册。</translation>
    </message>
    <message>
        <source>The instance was registered without heartbeats. To remove it, select it and press Leave.</source>
        <translation>该实例注册时未启用心跳。要移除它，请选中后点击“注销”。</translation>
    </message>
    <message>
        <source>%1 could not leave. %2 Remaining registrations will expire after their TTL.</source>
        <translation>无法注销 %1。%2 其余注册将在 TTL 到期后过期。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>The request timed out.</source>
        <translation>请求超时。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RegistryTitles</name>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>(no namespace)</source>
        <translation>（未指定）</translation>
    </message>
    <message>
        <source>%1 / %2</source>
        <translation>%1 / %2</translation>
    </message>
    <message>
        <source>Inferred</source>
        <translation>推断</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Removal</name>
    <message>
        <source>The whole store can&apos;t be deleted.</source>
        <translation>不能删除整个存储。</translation>
    </message>
    <message>
        <source>This user may not read all keys with this prefix, so they can&apos;t be checked. Delete a longer prefix.</source>
        <translation>此用户无权读取具有此前缀的所有键，因此无法检查它们。请删除更长的前缀。</translation>
    </message>
    <message>
        <source>The lease has expired or was revoked.</source>
        <translation>租约已过期或被撤销。</translation>
    </message>
    <message>
        <source>This user may not read all keys of the lease, so they can&apos;t be checked.</source>
        <translation>此用户无权读取该租约的所有键，因此无法检查它们。</translation>
    </message>
    <message>
        <source>This would delete %1. %2</source>
        <translation>这会删除 %1。%2</translation>
    </message>
    <message>
        <source>There is nothing left to delete.</source>
        <translation>已没有可删除的内容。</translation>
    </message>
    <message>
        <source>This deletes what looks like a lock or an election. Another client could take it while its holder is still running.</source>
        <translation>要删除的内容看起来是锁或选举。在持有者仍在运行时，其他客户端就可能取得它。</translation>
    </message>
    <message>
        <source>The lease can&apos;t be restored. Its owner&apos;s next heartbeat fails.</source>
        <translation>租约无法恢复。其持有者的下一次心跳将失败。</translation>
    </message>
    <message>
        <source>The registries have changed, so the keys were checked again.</source>
        <translation>注册中心已发生变化，因此重新检查了这些键。</translation>
    </message>
    <message>
        <source>Deleted %1.</source>
        <translation>已删除 %1。</translation>
    </message>
    <message>
        <source>Deleted 1 key.</source>
        <translation>已删除 1 个键。</translation>
    </message>
    <message>
        <source>The key no longer exists.</source>
        <translation>该键已不存在。</translation>
    </message>
    <message>
        <source>Stopped after deleting %1.</source>
        <translation>删除 %1后已停止。</translation>
    </message>
    <message>
        <source>Deleted %1. The directory stays, because it has hidden or new keys.</source>
        <translation>已删除 %1。目录中有隐藏的键或新键，因此予以保留。</translation>
    </message>
    <message>
        <source>Revoked lease %1 and deleted %2.</source>
        <translation>已撤销租约 %1 并删除了 %2。</translation>
    </message>
    <message>
        <source>The key has changed since it was read. Confirm again to delete it.</source>
        <translation>该键在读取之后已被更改。再次确认即可删除。</translation>
    </message>
    <message>
        <source>The keys have changed since they were listed. Review them and confirm again.</source>
        <translation>这些键在列出之后已发生变化。请检查后再次确认。</translation>
    </message>
    <message>
        <source>Deleted %1. %2</source>
        <translation>已删除 %1。%2</translation>
    </message>
    <message>
        <source>Delete this key on %1?</source>
        <translation>要删除 %1 上的这个键吗？</translation>
    </message>
    <message>
        <source>Revoke lease %1 on %2?</source>
        <translation>要撤销 %2 上的租约 %1 吗？</translation>
    </message>
    <message>
        <source>Delete the prefix %1 on %2?</source>
        <translation>要删除 %2 上的前缀 %1 吗？</translation>
    </message>
    <message>
        <source>Revoke lease %1 on %2? It has %3.</source>
        <translation>要撤销 %2 上的租约 %1 吗？它绑定了 %3。</translation>
    </message>
    <message>
        <source>Delete the prefix %1 on %2? It has %3.</source>
        <translation>要删除 %2 上的前缀 %1 吗？其下有 %3。</translation>
    </message>
    <message>
        <source>The first %L1 are listed.</source>
        <translation>仅列出前 %L1 个。</translation>
    </message>
    <message>
        <source>1 instance will leave.</source>
        <translation>1 个实例将被注销。</translation>
    </message>
    <message>
        <source>%L1 instances will leave.</source>
        <translation>%L1 个实例将被注销。</translation>
    </message>
    <message>
        <source>%1 No copy is kept of keys that are deleted in the Keys and Leases views.</source>
        <translation>%1 在“键”和“租约”视图中删除的键不会保留副本。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RemovalDialog</name>
    <message>
        <source>Revoke lease</source>
        <translation>撤销租约</translation>
    </message>
    <message>
        <source>Delete keys</source>
        <translation>删除键</translation>
    </message>
    <message>
        <source>Progress</source>
        <translation>进度</translation>
    </message>
    <message>
        <source>Keys to be deleted</source>
        <translation>将被删除的键</translation>
    </message>
    <message>
        <source>&amp;Revoke lease</source>
        <translation>撤销租约(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Revoke and delete %1</source>
        <translation>撤销租约并删除 %1(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Delete %1</source>
        <translation>删除 %1(&amp;D)</translation>
    </message>
    <message>
        <source>This can&apos;t be undone.</source>
        <translation>此操作无法撤销。</translation>
    </message>
    <message>
        <source>Reading the keys...</source>
        <translation>正在读取键...</translation>
    </message>
    <message>
        <source>Deleting...</source>
        <translation>正在删除...</translation>
    </message>
    <message>
        <source>Nothing can be changed. Escape closes.</source>
        <translation>没有可更改的内容。按 Esc 关闭。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ReplayLane</name>
    <message>
        <source>the past events did not arrive in time</source>
        <translation>历史事件未及时到达</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Report</name>
    <message>
        <source>gap</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>1 deploy</source>
        <translation>1 次部署</translation>
    </message>
    <message>
        <source>%L1 deploys</source>
        <translation>%L1 次部署</translation>
    </message>
    <message>
        <source>Began</source>
        <translation>开始</translation>
    </message>
    <message>
        <source>Ended</source>
        <translation>结束</translation>
    </message>
    <message>
        <source>Lasted</source>
        <translation>持续</translation>
    </message>
    <message>
        <source>What happened</source>
        <translation>发生了什么</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>影响</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>State</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>From</source>
        <translation>从</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>至</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
    <message>
        <source>down</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>degraded</source>
        <translation>降级</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>已消失</translation>
    </message>
    <message>
        <source>smaller</source>
        <translation>规模缩小</translation>
    </message>
    <message>
        <source>ongoing</source>
        <translation>仍在持续</translation>
    </message>
    <message>
        <source>Time: %1</source>
        <translation>时间：%1</translation>
    </message>
    <message>
        <source>These are the latest %1 of %2.</source>
        <translation>以上是 %2中最近的 %1 项。</translation>
    </message>
    <message>
        <source>Only the last %1 events are included.</source>
        <translation>只包含最近 %1 个事件。</translation>
    </message>
    <message>
        <source>%L1 earlier changes of documents are left out.</source>
        <translation>已省略 %L1 项更早的文档变更。</translation>
    </message>
    <message>
        <source>No events.</source>
        <translation>没有事件。</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>时间</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>修订版本</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>1 incident</source>
        <translation>1 起故障</translation>
    </message>
    <message>
        <source>%L1 incidents</source>
        <translation>%L1 起故障</translation>
    </message>
    <message>
        <source>1 ordinary change</source>
        <translation>1 项常规变更</translation>
    </message>
    <message>
        <source>%L1 ordinary changes</source>
        <translation>%L1 项常规变更</translation>
    </message>
    <message>
        <source>%1 and 1 other ordinary change</source>
        <translation>%1和 1 项其他常规变更</translation>
    </message>
    <message>
        <source>%1 and %2 other ordinary changes</source>
        <translation>%1和 %2 项其他常规变更</translation>
    </message>
    <message>
        <source>History of %1</source>
        <translation>%1 的历史记录</translation>
    </message>
    <message>
        <source>%1. Times are in %2. etcd stores no times, so an event that was not observed has only bounds.</source>
        <translation>%1。时区为 %2。etcd 不存储时间，因此未被观察到的事件只有时间范围。</translation>
    </message>
    <message>
        <source>Incidents</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>Gaps</source>
        <translation>缺口</translation>
    </message>
    <message>
        <source>Deploys and other changes</source>
        <translation>部署和其他变更</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Instances lost</source>
        <translation>丢失的实例</translation>
    </message>
    <message>
        <source>%1 brief losses, each replaced within %2 while its service stayed up</source>
        <translation>%1 次短暂丢失，均在 %2内得到补充，服务始终可用</translation>
    </message>
    <message>
        <source>Brief losses</source>
        <translation>短暂丢失</translation>
    </message>
    <message>
        <source>Last heartbeat</source>
        <translation>上次心跳</translation>
    </message>
    <message>
        <source>%1; %2 since the last heartbeat</source>
        <translation>%1；自最后一次心跳起 %2</translation>
    </message>
    <message>
        <source>%1, but observed only since %2</source>
        <translation>%1，但仅从 %2 起有观察记录</translation>
    </message>
    <message>
        <source>1 question</source>
        <translation>1 个待确认项</translation>
    </message>
    <message>
        <source>%L1 questions</source>
        <translation>%L1 个待确认项</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Resolver</name>
    <message>
        <source>A service name is required.</source>
        <translation>必须提供服务名。</translation>
    </message>
    <message>
        <source>the watch did not start in time</source>
        <translation>监听未能及时开始</translation>
    </message>
    <message>
        <source>The instances of %1 may be out of date. %2</source>
        <translation>%1 的实例可能已过时。%2</translation>
    </message>
    <message>
        <source>The instances of %1 are not known yet. %2</source>
        <translation>尚未获取到 %1 的实例。%2</translation>
    </message>
    <message>
        <source>The resolver of %1 was created in a thread without an event loop. Create it in the main thread.</source>
        <translation>%1 的 Resolver 是在没有事件循环的线程中创建的。请在主线程中创建它。</translation>
    </message>
    <message>
        <source>This Resolver is closed, because its thread or the application has ended.</source>
        <translation>此 Resolver 已关闭，因为它所在的线程或应用程序已结束。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ResolverConnection</name>
    <message>
        <source>All members of the cluster have turned off the v2 API. Each resolver keeps its last list until its service has an instance in v3, and then uses v3.</source>
        <translation>集群的所有成员都已关闭 v2 API。每个 Resolver 会保留最后的列表，直到其服务在 v3 中有实例，然后改用 v3。</translation>
    </message>
    <message>
        <source>The cluster now serves the v2 API, so the resolvers use it.</source>
        <translation>集群现已提供 v2 API，因此各 Resolver 改用 v2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RestoreDialog</name>
    <message>
        <source>Changes</source>
        <translation>更改</translation>
    </message>
    <message>
        <source>Restore revision %1 of %2?</source>
        <translation>恢复 %2 的修订版本 %1？</translation>
    </message>
    <message>
        <source>&amp;Restore</source>
        <translation>恢复(&amp;R)</translation>
    </message>
    <message>
        <source>The key has gone.</source>
        <translation>该键已不存在。</translation>
    </message>
    <message>
        <source>It replaces revision %1.</source>
        <translation>它将替换修订版本 %1。</translation>
    </message>
    <message>
        <source>The key stays on its lease.</source>
        <translation>该键仍绑定原租约。</translation>
    </message>
    <message>
        <source>That revision has *** in place of a secret.</source>
        <translation>该修订版本中的敏感信息已被 *** 代替。</translation>
    </message>
    <message>
        <source>Restoring...</source>
        <translation>正在恢复...</translation>
    </message>
    <message>
        <source>The key has this value already.</source>
        <translation>该键已经是这个值。</translation>
    </message>
    <message>
        <source>Nothing was restored, because another client wrote this key meanwhile. The comparison is now with its version.</source>
        <translation>未恢复，因为另一个客户端在此期间写入了该键。现在比较的是它的版本。</translation>
    </message>
    <message>
        <source>Nothing was restored, because the key has expired or was deleted. It is not created again.</source>
        <translation>未恢复，因为该键已过期或已被删除。不会重新创建它。</translation>
    </message>
    <message>
        <source>Masked secrets are restored exactly.</source>
        <translation>被遮盖的敏感信息将按原值恢复。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RetentionLoss</name>
    <message>
        <source>Histories that are deleted entirely: %L1, with %2.</source>
        <translation>将被完全删除的历史记录：%L1 份，共 %2。</translation>
    </message>
    <message>
        <source>%1 could not be read, and may lose entries too.</source>
        <translation>无法读取 %1，它也可能丢失条目。</translation>
    </message>
    <message>
        <source>Histories that lose their events from %1 to %2: %L3, with %L4 journal entries.</source>
        <translation>将丢失 %1 至 %2 事件的历史记录：%L3 份，含 %L4 条日志。</translation>
    </message>
    <message>
        <source>Histories that lose their oldest events: %L1, about %2 in all.</source>
        <translation>将丢失最早事件的历史记录：%L1 份，共约 %2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::RowFindings</name>
    <message>
        <source>Cluster</source>
        <translation>集群</translation>
    </message>
    <message>
        <source>%1 failed the reachability check.</source>
        <translation>%1 未通过可达性检查。</translation>
    </message>
    <message>
        <source>Restart or stop the process. While it sends heartbeats, it may register again after Leave. The check repeats every minute.</source>
        <translation>请重启或停止该进程。只要它仍在发送心跳，注销后就可能重新注册。检查每分钟重复一次。</translation>
    </message>
    <message>
        <source>Check reachability from inside the services&apos; network, or through a tunnel.</source>
        <translation>请从服务所在的网络内部或通过隧道检查可达性。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SaveFile</name>
    <message>
        <source>%1 can&apos;t be written: %2. Nothing was overwritten. Check the folder, its permissions and the free space.</source>
        <translation>无法写入 %1：%2。未覆盖任何内容。请检查文件夹、其权限和可用空间。</translation>
    </message>
    <message>
        <source>%1 is locked by another process. Nothing was saved. Try again.</source>
        <translation>%1 已被其他进程锁定。未保存任何内容。请重试。</translation>
    </message>
    <message>
        <source>%1 is part of a database, such as the history, and was not overwritten. Select another file.</source>
        <translation>%1 是数据库（如历史记录）的一部分，未被覆盖。请选择其他文件。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SavePicture</name>
    <message>
        <source>The name %1 must end in .png or .jpg.</source>
        <translation>名称 %1 必须以 .png 或 .jpg 结尾。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SavedConnections</name>
    <message>
        <source>M&amp;ore</source>
        <translation>更多(&amp;O)</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>搜索</translation>
    </message>
    <message>
        <source>Ne&amp;w...</source>
        <translation>新建(&amp;W)...</translation>
    </message>
    <message>
        <source>&amp;Duplicate</source>
        <translation>创建副本(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>移除(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Import from a file...</source>
        <translation>从文件导入(&amp;I)...</translation>
    </message>
    <message>
        <source>Import from &amp;etcdctl&apos;s environment</source>
        <translation>从 etcdctl 的环境变量导入(&amp;E)</translation>
    </message>
    <message>
        <source>E&amp;xport, without secrets...</source>
        <translation>导出（不含密码）(&amp;X)...</translation>
    </message>
    <message>
        <source>None yet. Save a connection to name it, or to mark it as production or read-only.</source>
        <translation>暂无。保存连接后可为其命名，或标记为生产环境或只读。</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>移除</translation>
    </message>
    <message>
        <source>Remove %1 from the saved connections? Nothing on the cluster changes.</source>
        <translation>要从已保存的连接中移除 %1 吗？集群不会有任何变化。</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Import connections</source>
        <translation>导入连接</translation>
    </message>
    <message>
        <source>JSON (*.json)</source>
        <translation>JSON (*.json)</translation>
    </message>
    <message>
        <source>Export connections</source>
        <translation>导出连接</translation>
    </message>
    <message>
        <source>Ed&amp;it...</source>
        <translation>编辑(&amp;I)...</translation>
    </message>
    <message>
        <source>Save&amp;d and recent connections</source>
        <translation>已保存和最近的连接(&amp;D)</translation>
    </message>
    <message>
        <source>Search connections</source>
        <translation>搜索连接</translation>
    </message>
    <message>
        <source>Saved and recent connections</source>
        <translation>已保存和最近的连接</translation>
    </message>
    <message>
        <source>not saved</source>
        <translation>未保存</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Scenario</name>
    <message>
        <source>Line %1, column %2: %3.</source>
        <translation>第 %1 行第 %2 列：%3。</translation>
    </message>
    <message>
        <source>a scenario must be JSON, not YAML</source>
        <translation>场景必须是 JSON，不能是 YAML</translation>
    </message>
    <message>
        <source>the required field %1 is missing</source>
        <translation>缺少必填字段 %1</translation>
    </message>
    <message>
        <source>expected an object</source>
        <translation>应为对象</translation>
    </message>
    <message>
        <source>expected a number of seconds from %1 to %2</source>
        <translation>应为 %1 到 %2 之间的秒数</translation>
    </message>
    <message>
        <source>the heartbeat must be at most half the ttl</source>
        <translation>heartbeat 最多为 ttl 的一半</translation>
    </message>
    <message>
        <source>%1 consecutive ports starting at %2 would exceed port 65535</source>
        <translation>从 %2 开始的 %1 个连续端口会超过端口 65535</translation>
    </message>
    <message>
        <source>unknown effect %1; expected one of %2</source>
        <translation>未知效果 %1；应为 %2 之一</translation>
    </message>
    <message>
        <source>the scenario has more than %1 marks</source>
        <translation>场景的标记超过了 %1 个</translation>
    </message>
    <message>
        <source>expected &quot;v2&quot; or &quot;v3&quot;</source>
        <translation>应为“v2”或“v3”</translation>
    </message>
    <message>
        <source>expected &quot;rejoin&quot; or &quot;let-go&quot;</source>
        <translation>应为“rejoin”或“let-go”</translation>
    </message>
    <message>
        <source>in a flap, &quot;for&quot; must be less than &quot;every&quot;</source>
        <translation>在 flap 中，“for”必须小于“every”</translation>
    </message>
    <message>
        <source>the scenario has more than %1 values</source>
        <translation>场景的值超过了 %1 个</translation>
    </message>
    <message>
        <source>the scenario has more than %1 instances</source>
        <translation>场景的实例超过了 %1 个</translation>
    </message>
    <message>
        <source>the documents of all instances exceed the limit of %1 MiB</source>
        <translation>所有实例的文档超过了 %1 MiB 的上限</translation>
    </message>
    <message>
        <source>the %1 layout is read-only</source>
        <translation>%1 布局是只读的</translation>
    </message>
    <message>
        <source>root needs a layout other than native</source>
        <translation>root 需要 native 以外的布局</translation>
    </message>
    <message>
        <source>%1 already has an instance with the URL %2 at line %3: use another port</source>
        <translation>%1 在第 %3 行已有 URL 为 %2 的实例：请改用其他端口</translation>
    </message>
    <message>
        <source>the field %1 can&apos;t change, because the key depends on it</source>
        <translation>字段 %1 不能更改，因为键依赖于它</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ScenarioDialog</name>
    <message>
        <source>Scenario text</source>
        <translation>场景文本</translation>
    </message>
    <message>
        <source>&amp;Go to error</source>
        <translation>转到错误(&amp;G)</translation>
    </message>
    <message>
        <source>Move the cursor to the error</source>
        <translation>将光标移到出错处</translation>
    </message>
    <message>
        <source>&amp;Open...</source>
        <translation>打开(&amp;O)...</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>保存(&amp;S)</translation>
    </message>
    <message>
        <source>Save &amp;as...</source>
        <translation>另存为(&amp;A)...</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;Run on %1</source>
        <translation>在 %1 上运行(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>停止(&amp;S)</translation>
    </message>
    <message>
        <source>%1[*] — scenario</source>
        <translation>%1[*] — 场景</translation>
    </message>
    <message>
        <source>New</source>
        <translation>新建</translation>
    </message>
    <message>
        <source>%1 was changed by another window or program. Use Save as to replace it or to keep both versions.</source>
        <translation>%1 已被其他窗口或程序更改。请用“另存为”替换它或同时保留两个版本。</translation>
    </message>
    <message>
        <source>Scenario</source>
        <translation>场景</translation>
    </message>
    <message>
        <source>Save the new scenario?</source>
        <translation>要保存新场景吗？</translation>
    </message>
    <message>
        <source>Save the changes to %1?</source>
        <translation>要保存对 %1 的更改吗？</translation>
    </message>
    <message>
        <source>The scenario will be lost if you do not save it.</source>
        <translation>若不保存，该场景将丢失。</translation>
    </message>
    <message>
        <source>Your changes will be lost if you do not save them.</source>
        <translation>若不保存，你的更改将丢失。</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>放弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Add a registration first.</source>
        <translation>请先添加一个注册。</translation>
    </message>
    <message>
        <source>Register test instances that crash, flap or change</source>
        <translation>注册会崩溃、抖动或变化的测试实例</translation>
    </message>
    <message>
        <source>Two instances that stay healthy</source>
        <translation>两个保持健康的实例</translation>
    </message>
    <message>
        <source>Stops its heartbeat after 20 s, so that its key expires</source>
        <translation>20 秒后停止心跳，使其键过期</translation>
    </message>
    <message>
        <source>Absent for 5 of every 15 s</source>
        <translation>每 15 秒中有 5 秒不在线</translation>
    </message>
    <message>
        <source>All times are in seconds. Comments are allowed. Nothing is registered until you run the scenario.</source>
        <translation>所有时间均以秒为单位。允许使用注释。运行场景之前不会注册任何实例。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ScenarioFile</name>
    <message>
        <source>Save the scenario</source>
        <translation>保存场景</translation>
    </message>
    <message>
        <source>Open a scenario</source>
        <translation>打开场景</translation>
    </message>
    <message>
        <source>Scenarios (*.json)</source>
        <translation>场景 (*.json)</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>scenario.json</source>
        <translation>scenario.json</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ScenarioReport</name>
    <message>
        <source>crashes: %1</source>
        <translation>崩溃：%1</translation>
    </message>
    <message>
        <source>pauses: %1</source>
        <translation>暂停：%1</translation>
    </message>
    <message>
        <source>flaps: %1</source>
        <translation>抖动：%1</translation>
    </message>
    <message>
        <source>changes: %1</source>
        <translation>变更：%1</translation>
    </message>
    <message>
        <source>graceful shutdowns: %1</source>
        <translation>优雅下线：%1</translation>
    </message>
    <message>
        <source>failures: %1</source>
        <translation>失败：%1</translation>
    </message>
    <message>
        <source>%1 of %2 joined</source>
        <translation>已注册 %1 / %2</translation>
    </message>
    <message>
        <source>left to another owner: %1</source>
        <translation>留给其他注册方：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Scenarios</name>
    <message>
        <source>&amp;Run scenario</source>
        <translation>运行场景(&amp;R)</translation>
    </message>
    <message>
        <source>%1 alive</source>
        <translation>%1 个存活</translation>
    </message>
    <message>
        <source>%1 offline</source>
        <translation>%1 个离线</translation>
    </message>
    <message>
        <source>%1 now. %2.</source>
        <comment>3 alive, 1 offline</comment>
        <translation>当前 %1。%2。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Stopped. %1.</source>
        <translation>已停止。%1。</translation>
    </message>
    <message>
        <source>Save as...</source>
        <translation>另存为...</translation>
    </message>
    <message>
        <source>You ran a scenario. Stop it instead.</source>
        <translation>你运行了一个场景。请改为停止它。</translation>
    </message>
    <message>
        <source>You stopped a scenario. Run it again instead.</source>
        <translation>你停止了一个场景。请改为重新运行它。</translation>
    </message>
    <message>
        <source>Leaving...</source>
        <translation>正在注销...</translation>
    </message>
    <message>
        <source>Some instances could not leave and will expire after their TTL. %1</source>
        <translation>部分实例未能注销，将在 TTL 到期后过期。%1</translation>
    </message>
    <message>
        <source>Run this scenario on %1?</source>
        <translation>要在 %1 上运行此场景吗？</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ScopeHeading</name>
    <message>
        <source>All services</source>
        <translation>所有服务</translation>
    </message>
    <message>
        <source>1 service</source>
        <translation>1 个服务</translation>
    </message>
    <message numerus="yes">
        <source>%Ln services</source>
        <translation>
            <numerusform>%Ln 个服务</numerusform>
        </translation>
    </message>
    <message>
        <source>filtering…</source>
        <translation>正在筛选…</translation>
    </message>
    <message numerus="yes">
        <source>%Ln shown</source>
        <translation>
            <numerusform>显示 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 个运行 %2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ScopeSurvey</name>
    <message>
        <source>The recorder on %1 has shared %2, but this one covers only %3. One recorder shares for a cluster, so record all that is needed in one. To replace that history instead, stop its recorder and run: %4</source>
        <translation>%1 上的记录程序已共享 %2，但本程序只涵盖 %3。一个集群只由一个记录程序共享，因此请在一个程序中记录所需的全部内容。如要改为替换那份历史，请停止其记录程序并运行：%4</translation>
    </message>
    <message>
        <source>the keys of %1 that its user may read</source>
        <translation>%1 中其用户可读的键</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Screenshot</name>
    <message>
        <source>Cannot take the screenshot: authentication failed. Check the user name and password.</source>
        <translation>无法截图：认证失败。请检查用户名和密码。</translation>
    </message>
    <message>
        <source>Cannot take the screenshot: a password or key passphrase is required. Add the password to the connection string, or save the secret in the keychain.</source>
        <translation>无法截图：需要密码或私钥口令。请把密码加入连接字符串，或将其保存到钥匙串。</translation>
    </message>
    <message>
        <source>Cannot save the screenshot. %1</source>
        <translation>无法保存截图。%1</translation>
    </message>
    <message>
        <source>Screenshot saved to %1.</source>
        <translation>截图已保存到 %1。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SearchBar</name>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
    <message>
        <source>Previous match (Shift+Enter)</source>
        <translation>上一个匹配项 (Shift+Enter)</translation>
    </message>
    <message>
        <source>Next match (Enter)</source>
        <translation>下一个匹配项 (Enter)</translation>
    </message>
    <message>
        <source>Close the search (Escape)</source>
        <translation>关闭查找 (Escape)</translation>
    </message>
    <message>
        <source>%L1 of %L2</source>
        <translation>%L1 / %L2</translation>
    </message>
    <message>
        <source>No matches</source>
        <translation>无匹配项</translation>
    </message>
    <message>
        <source>1 match</source>
        <translation>1 个匹配项</translation>
    </message>
    <message>
        <source>%L1 matches</source>
        <translation>%L1 个匹配项</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SecretDialog</name>
    <message>
        <source>Authentication failed. Try again.</source>
        <translation>认证失败。请重试。</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>连接(&amp;N)</translation>
    </message>
    <message>
        <source>Sign in</source>
        <translation>登录</translation>
    </message>
    <message>
        <source>Enter a user name.</source>
        <translation>请输入用户名。</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>用户(&amp;U)</translation>
    </message>
    <message>
        <source>Key &amp;passphrase</source>
        <translation>私钥口令(&amp;P)</translation>
    </message>
    <message>
        <source>&amp;Password</source>
        <translation>密码(&amp;P)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SecretPrompter</name>
    <message>
        <source>Enter the password of %1 for %2.</source>
        <translation>请输入 %1 在 %2 上的密码。</translation>
    </message>
    <message>
        <source>&amp;Save the connection, with this secret in the keychain</source>
        <translation>保存连接，并将密码存入钥匙串(&amp;S)</translation>
    </message>
    <message>
        <source>Save in the system &amp;keychain</source>
        <translation>保存到系统钥匙串(&amp;K)</translation>
    </message>
    <message>
        <source>%1 requires a user name and password.</source>
        <translation>%1 需要用户名和密码。</translation>
    </message>
    <message>
        <source>The key in %1 is encrypted.</source>
        <translation>%1 中的私钥已加密。</translation>
    </message>
    <message>
        <source>The secret was not saved, so you will be prompted for it. %1</source>
        <translation>密码未保存，连接时会提示输入。%1</translation>
    </message>
    <message>
        <source>etcd has not accepted this password. Sign in again.</source>
        <translation>etcd 未接受此密码。请重新登录。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Semantics</name>
    <message>
        <source>If its owner is running, the instance reappears at the next heartbeat.</source>
        <translation>若其注册方正在运行，实例会在下一次心跳时重新出现。</translation>
    </message>
    <message>
        <source>The instance reappears only if its owner registers it again.</source>
        <translation>只有注册方重新注册，实例才会再次出现。</translation>
    </message>
    <message>
        <source>Clients skip an invalid value.</source>
        <translation>客户端会跳过无效的值。</translation>
    </message>
    <message>
        <source>Clients may skip an invalid value or fail on it.</source>
        <translation>客户端可能跳过无效的值，也可能因此出错。</translation>
    </message>
    <message>
        <source>its key is deleted until it is undrained</source>
        <translation>在恢复流量之前，其键处于删除状态</translation>
    </message>
    <message>
        <source>The protocol %1 is not stored: the address is %2.</source>
        <translation>协议 %1 不会被存储：地址为 %2。</translation>
    </message>
    <message>
        <source>The field %1 is not stored: a value of %2 is only an address.</source>
        <translation>字段 %1 不会被存储：%2 的值只是一个地址。</translation>
    </message>
    <message>
        <source>Clients can&apos;t use the URL %1. Check the field host.</source>
        <translation>客户端无法使用 URL %1。请检查字段 host。</translation>
    </message>
    <message>
        <source>The URL is %1, without the port %2. Put the whole URL in the field url, or the host alone in hostname.</source>
        <translation>URL 为 %1，不含端口 %2。请把完整的 URL 写入字段 url，或只把主机写入 hostname。</translation>
    </message>
    <message>
        <source>Clients may be unable to use the URL &quot;%1&quot;.</source>
        <translation>客户端可能无法使用 URL“%1”。</translation>
    </message>
    <message>
        <source>The port has become part of the path in %1. Give the host without a path.</source>
        <translation>在 %1 中，端口成了路径的一部分。请提供不带路径的主机。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceAddress</name>
    <message>
        <source>Invalid port &quot;%1&quot;: use a number from 1 to 65535.</source>
        <translation>端口“%1”无效：请使用 1 到 65535 之间的数字。</translation>
    </message>
    <message>
        <source>Invalid protocol &quot;%1&quot;: use a name such as http, https or grpc.</source>
        <translation>协议“%1”无效：请使用 http、https 或 grpc 等名称。</translation>
    </message>
    <message>
        <source>Invalid host &quot;%1&quot;: use a host name, an IPv4 address or an IPv6 address in brackets.</source>
        <translation>主机“%1”无效：请使用主机名、IPv4 地址或带方括号的 IPv6 地址。</translation>
    </message>
    <message>
        <source>The host name has the port %1, but the port is %2. Give only one of them.</source>
        <translation>主机名中的端口为 %1，但指定的端口为 %2。请只提供其中一个。</translation>
    </message>
    <message>
        <source>The host name has the protocol %1, but the protocol is %2. Give only one of them.</source>
        <translation>主机名中的协议为 %1，但指定的协议为 %2。请只提供其中一个。</translation>
    </message>
    <message>
        <source>This host name gives no usable URL. Give the host and port alone, or put the whole URL in the field url.</source>
        <translation>该主机名无法构成可用的 URL。请只提供主机和端口，或把完整的 URL 写入字段 url。</translation>
    </message>
    <message>
        <source>This host name gives no usable URL. Give the host and port alone.</source>
        <translation>该主机名无法构成可用的 URL。请只提供主机和端口。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceDelegate</name>
    <message>
        <source>removed</source>
        <translation>已移除</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceFile</name>
    <message>
        <source>a service has no valid registry</source>
        <translation>某个服务没有有效的注册中心</translation>
    </message>
    <message>
        <source>%1 Down services and minimums are not loaded or saved. Fix or remove the file.</source>
        <translation>%1 不可用的服务和最小实例数不会被加载或保存。请修复或删除该文件。</translation>
    </message>
    <message>
        <source>%1: minimum must be a whole number, and optional true or false</source>
        <translation>%1：minimum 必须是整数，optional 必须是 true 或 false</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceHistory</name>
    <message>
        <source>Show in History</source>
        <translation>在历史中显示</translation>
    </message>
    <message>
        <source>Incidents and changes of the last 7 days</source>
        <translation>最近 7 天的故障和变更</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>最近 7 天</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
    <message>
        <source>1 change</source>
        <translation>1 个变更</translation>
    </message>
    <message>
        <source>No incidents or changes</source>
        <translation>没有故障或变更</translation>
    </message>
    <message>
        <source>Nothing recorded</source>
        <translation>没有记录</translation>
    </message>
    <message>
        <source>Reading past events from etcd...</source>
        <translation>正在从 etcd 读取过去的事件...</translation>
    </message>
    <message>
        <source>Events may be missing</source>
        <translation>可能缺少事件</translation>
    </message>
    <message>
        <source>Not observed before %1</source>
        <translation>%1 之前未观察</translation>
    </message>
    <message>
        <source>Partly not observed</source>
        <translation>部分时段未观察</translation>
    </message>
    <message>
        <source>Incomplete</source>
        <translation>不完整</translation>
    </message>
    <message>
        <source>%L1 changes</source>
        <translation>%L1 项变更</translation>
    </message>
    <message>
        <source>1 earlier one is in History</source>
        <translation>更早的 1 项见“历史”</translation>
    </message>
    <message>
        <source>%L1 earlier ones are in History</source>
        <translation>更早的 %L1 项见“历史”</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceModel</name>
    <message>
        <source>All services</source>
        <translation>所有服务</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>inferred</source>
        <translation>推断</translation>
    </message>
    <message>
        <source>%1: removed</source>
        <translation>%1：已移除</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceNames</name>
    <message>
        <source>This registration hides the record %1: DNS queries for %2 return only the keys under it.</source>
        <translation>此注册会遮蔽记录 %1：对 %2 的 DNS 查询只返回其下的键。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceState</name>
    <message>
        <source>Down, no traffic</source>
        <translation>不可用，无流量</translation>
    </message>
    <message>
        <source>Down for %1, was %2</source>
        <translation>已不可用 %1，原有 %2 个</translation>
    </message>
    <message>
        <source>Down %1</source>
        <translation>不可用 %1</translation>
    </message>
    <message>
        <source>%1 up, minimum %2</source>
        <translation>%1 个在线，最少需 %2 个</translation>
    </message>
    <message>
        <source>%1 up, min. %2</source>
        <translation>%1 个在线，需 %2 个</translation>
    </message>
    <message>
        <source>Down before %1, was %2</source>
        <translation>在 %1 之前已不可用，原有 %2 个</translation>
    </message>
    <message>
        <source>Down, was %1</source>
        <translation>不可用，原有 %1 个</translation>
    </message>
    <message>
        <source>Down, but running clients may still call it</source>
        <translation>不可用，但运行中的客户端可能仍在调用</translation>
    </message>
    <message>
        <source>%L1 up, was %L2</source>
        <translation>%L1 个在线，原有 %L2 个</translation>
    </message>
    <message>
        <source>Rollout at %L1 of %L2 for %3</source>
        <translation>发布停在 %L1/%L2 已有 %3</translation>
    </message>
    <message>
        <source>Down, weights add up to 0 or less</source>
        <translation>不可用，权重之和不大于 0</translation>
    </message>
    <message>
        <source>Down, not registered</source>
        <translation>不可用，未注册</translation>
    </message>
    <message>
        <source>Down, no usable instance</source>
        <translation>不可用，没有可用实例</translation>
    </message>
    <message>
        <source>Restarting, %L1 times</source>
        <translation>反复重启，%L1 次</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>反复重启</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>无 Leader</translation>
    </message>
    <message>
        <source>Lost: %1 and %2 more.</source>
        <translation>已丢失：%1 及另外 %2 个。</translation>
    </message>
    <message>
        <source>Lost: %1.</source>
        <translation>已丢失：%1。</translation>
    </message>
    <message>
        <source>Gone, was %L1</source>
        <translation>已消失，原有 %L1 个</translation>
    </message>
    <message>
        <source>Restarted %L1 times unobserved</source>
        <translation>在未观察期间重启了 %L1 次</translation>
    </message>
    <message>
        <source>Gone, was %1</source>
        <translation>已消失，原有 %1 个</translation>
    </message>
    <message>
        <source>Optional: it may be absent.</source>
        <translation>可选：它可以不存在。</translation>
    </message>
    <message>
        <source>Ours: it was ended from this machine.</source>
        <translation>本机操作：它是从本机结束的。</translation>
    </message>
    <message>
        <source>Unknown: etcd does not show whether it left or expired.</source>
        <translation>未知：etcd 无法表明它是注销还是过期。</translation>
    </message>
    <message>
        <source>Shared: no healthy instance is left with the same host, subnet or field.</source>
        <translation>共同点：同一主机、子网或字段上已没有健康的实例。</translation>
    </message>
    <message>
        <source>Expired: heartbeats stopped.</source>
        <translation>过期：心跳已停止。</translation>
    </message>
    <message>
        <source>Stored: an earlier loss counts until the service has run for 10 minutes.</source>
        <translation>已保存：在服务连续运行满 10 分钟之前，先前的丢失仍然计入。</translation>
    </message>
    <message>
        <source>%1 Last departure: %2.</source>
        <translation>%1最近一次离开：%2。</translation>
    </message>
    <message>
        <source>Restarting: one process started %L1 times in a row.</source>
        <translation>反复重启：一个进程连续启动了 %L1 次。</translation>
    </message>
    <message>
        <source>Minimum: %L1.</source>
        <translation>最少实例数：%L1。</translation>
    </message>
    <message>
        <source> </source>
        <comment>between sentences</comment>
        <translation> </translation>
    </message>
    <message>
        <source>A member&apos;s %1 is %2 behind</source>
        <translation>某成员的 %1 落后 %2</translation>
    </message>
    <message>
        <source>Down (%1)</source>
        <translation>不可用（%1）</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation>%2 个中 %1 个可用</translation>
    </message>
    <message>
        <source>All busy</source>
        <translation>全部繁忙</translation>
    </message>
    <message>
        <source>%L1 of %L2 fully usable</source>
        <translation>%L2 个中 %L1 个完全可用</translation>
    </message>
    <message>
        <source>Failed: %1 reports that %2.</source>
        <translation>故障：%1 报告 %2。</translation>
    </message>
    <message>
        <source>Clients cannot use some addresses or keys. Problems and doctor list them.</source>
        <translation>客户端无法使用部分地址或键。“问题”视图和 doctor 会列出它们。</translation>
    </message>
    <message>
        <source>Clean: it deregistered, or was drained or shut down.</source>
        <translation>正常退出：已注销、摘流或关闭。</translation>
    </message>
    <message>
        <source>%L1 stopped</source>
        <translation>%L1 个已停止</translation>
    </message>
    <message>
        <source>It was also deployed, so the lost addresses are not known.</source>
        <translation>该服务同时也进行了部署，因此无法确定丢失的地址。</translation>
    </message>
    <message>
        <source>Usual: it was not observed, and the service has often been this small, or comes and goes.</source>
        <translation>常见：未被观察到，且该服务经常是这个规模，或时有时无。</translation>
    </message>
    <message>
        <source>A quiet connection, or a cluster on this machine, raises no alarm for this.</source>
        <translation>静默连接或本机上的集群不会为此告警。</translation>
    </message>
    <message>
        <source>Moved to another host</source>
        <translation>已迁移到其他主机</translation>
    </message>
    <message>
        <source>Moved: it went just after an extra process had started on another host.</source>
        <translation>迁移：另一台主机上刚启动一个额外进程，它随即消失。</translation>
    </message>
    <message>
        <source>%L1 up (yours), was %L2</source>
        <translation>%L1 个在线（你的），原有 %L2 个</translation>
    </message>
    <message>
        <source>%L1 up (%L2 yours), was %L3</source>
        <translation>%L1 个在线（其中 %L2 个是你的），原有 %L3 个</translation>
    </message>
    <message>
        <source>Down except for yours, was %1</source>
        <translation>除你的实例外均不可用，原有 %1 个</translation>
    </message>
    <message>
        <source>Clients cannot use some addresses or keys. Problems lists them.</source>
        <translation>客户端无法使用部分地址或键。“问题”视图列出了它们。</translation>
    </message>
    <message>
        <source>Your test registrations do not count as a recovery.</source>
        <translation>你的测试注册不算作恢复。</translation>
    </message>
    <message>
        <source>If its keys now belong to other services, set minimums on those and remove this one.</source>
        <translation>如果它的键现在属于其他服务，请为那些服务设置最少实例数，并移除此处的设置。</translation>
    </message>
    <message>
        <source>Dismissed: it was intended.</source>
        <translation>已忽略：这是有意为之。</translation>
    </message>
    <message>
        <source>Nobody was watching. To know next time, keep etcd-registry watch --record --share running on a server.</source>
        <translation>当时没有程序在观察。若想下次知道原因，请在一台服务器上持续运行 etcd-registry watch --record --share。</translation>
    </message>
    <message>
        <source>Same name elsewhere: %1</source>
        <translation>别处的同名服务：%1</translation>
    </message>
    <message>
        <source>Down, an invalid record makes queries fail</source>
        <translation>不可用，一条无效记录导致查询失败</translation>
    </message>
    <message>
        <source>1 weight without a server</source>
        <translation>1 个权重没有对应的服务器</translation>
    </message>
    <message>
        <source>%L1 weights without a server</source>
        <translation>%L1 个权重没有对应的服务器</translation>
    </message>
    <message>
        <source>Deregistered</source>
        <translation>已注销</translation>
    </message>
    <message>
        <source>%L1 failed</source>
        <translation>%L1 个失败</translation>
    </message>
    <message>
        <source>Deregistered %1 ago, was %2</source>
        <translation>%1前已注销，原有 %2 个</translation>
    </message>
    <message>
        <source>Job: it ran for a short time and deregistered.</source>
        <translation>任务：短暂运行后已注销。</translation>
    </message>
    <message>
        <source>Failed: its health check or its command failed, as join has reported.</source>
        <translation>失败：join 报告其健康检查或命令失败。</translation>
    </message>
    <message>
        <source>Failed: its health check failed. The log of its join says how.</source>
        <translation>失败：其健康检查失败。详情见其 join 的日志。</translation>
    </message>
    <message>
        <source>Failed: its command crashed, or exited with an error.</source>
        <translation>失败：其命令崩溃或因错误退出。</translation>
    </message>
    <message>
        <source>Expired on %1 after others had started</source>
        <translation>在其他实例启动后于 %1 过期</translation>
    </message>
    <message>
        <source>Rollback: an extra process ended within 10 minutes, and the service is as large as before it.</source>
        <translation>回滚：额外的进程在 10 分钟内结束，服务规模与之前相同。</translation>
    </message>
    <message>
        <source>Moved: it expired on %1 after an extra process had started. A deploy and a crash after a scale-up look alike.</source>
        <translation>迁移：它在额外的进程启动后于 %1 过期。部署与扩容后的崩溃看起来相同。</translation>
    </message>
    <message>
        <source>%L1 up besides tests, was %L2</source>
        <translation>除测试外 %L1 个在线，原有 %L2 个</translation>
    </message>
    <message>
        <source>Test registrations do not count as a recovery.</source>
        <translation>测试注册不算作恢复。</translation>
    </message>
    <message>
        <source>A test registration ended</source>
        <translation>一个测试注册已结束</translation>
    </message>
    <message>
        <source>Down except for tests, was %1</source>
        <translation>除测试外不可用，原有 %1 个</translation>
    </message>
    <message>
        <source>%1 up besides tests, minimum %2</source>
        <translation>除测试外 %1 个在线，最小值 %2</translation>
    </message>
    <message>
        <source>Simulated: it belonged to a scenario.</source>
        <translation>模拟：它属于某个场景。</translation>
    </message>
    <message>
        <source>%1, for everyone.</source>
        <translation>%1，对所有人生效。</translation>
    </message>
    <message>
        <source>Test: a test registration from another machine ended.</source>
        <translation>测试：另一台机器的测试注册已结束。</translation>
    </message>
    <message>
        <source>It was intended.</source>
        <translation>这符合预期。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceTree</name>
    <message>
        <source>Namespaces and services</source>
        <translation>命名空间和服务</translation>
    </message>
    <message>
        <source>Show 1 new service</source>
        <translation>显示 1 个新服务</translation>
    </message>
    <message numerus="yes">
        <source>Show %n new services</source>
        <translation>
            <numerusform>显示 %n 个新服务</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ServiceWatch</name>
    <message>
        <source>%1 has no instances in the native layout, but is registered with %2. To resolve those, add %3 to the connection string.</source>
        <translation>%1 在原生布局中没有实例，但已通过 %2 注册。要解析这些实例，请在连接字符串中添加 %3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Session</name>
    <message>
        <source>1 registration could not be removed in time. It will expire after its TTL.</source>
        <translation>有 1 个注册未能及时注销，它将在 TTL 结束后过期。</translation>
    </message>
    <message numerus="yes">
        <source>%n registrations could not be removed in time. They will expire after their TTL.</source>
        <translation>
            <numerusform>有 %n 个注册未能及时注销，它们将在 TTL 结束后过期。</numerusform>
        </translation>
    </message>
    <message>
        <source>Earlier losses may be missing. %1</source>
        <translation>此前的实例丢失可能未被发现。%1</translation>
    </message>
    <message>
        <source>Inferred services do not count for the result. To include them, save their layout with detect --save NAME.</source>
        <translation>推断的服务不计入结果。要计入它们，请用 detect --save NAME 保存其布局。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SessionEdits</name>
    <message>
        <source>Already drained.</source>
        <translation>已被摘流。</translation>
    </message>
    <message>
        <source>Not drained.</source>
        <translation>未被摘流。</translation>
    </message>
    <message>
        <source>The view is not current, so this may be the last instance.</source>
        <translation>视图不是最新的，因此这可能是最后一个实例。</translation>
    </message>
    <message>
        <source>Its owner has just rewritten the document, and may overwrite your change with its next heartbeat.</source>
        <translation>其所有者刚刚重写了文档，可能会在下一次心跳时覆盖你的更改。</translation>
    </message>
    <message>
        <source>Colleagues will see an alarm. To end it, select the service&apos;s note in Problems, and use &quot;Accept as normal&quot; for everyone.</source>
        <translation>同事会看到告警。要结束告警，请在“问题”中选择该服务的备注，并为所有人“视为正常”。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SessionHealth</name>
    <message>
        <source>The expected services could not be loaded. %1</source>
        <translation>无法加载预期服务。%1</translation>
    </message>
    <message>
        <source>The past has not been read yet.</source>
        <translation>尚未读取历史。</translation>
    </message>
    <message>
        <source>Earlier losses may be missing. %1</source>
        <translation>此前的实例丢失可能未被发现。%1</translation>
    </message>
    <message>
        <source>Registries that have no keys now may be missing. %1</source>
        <translation>当前没有键的注册中心可能未被发现。%1</translation>
    </message>
    <message>
        <source>The minimum of %1 can&apos;t be checked, because the layout %2 is missing or faulty. Restore its file, or remove the minimum with: %3</source>
        <translation>无法检查 %1 的最少实例数，因为布局 %2 缺失或有误。请恢复其文件，或用以下命令移除最少实例数：%3</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SessionPage</name>
    <message>
        <source>demo cluster</source>
        <translation>演示集群</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>%1 (read-only)</source>
        <translation>%1（只读）</translation>
    </message>
    <message>
        <source>%1 (production)</source>
        <translation>%1（生产环境）</translation>
    </message>
    <message>
        <source>Start ove&amp;r</source>
        <translation>重新开始(&amp;R)</translation>
    </message>
    <message>
        <source>&amp;Resume view</source>
        <translation>恢复视图(&amp;R)</translation>
    </message>
    <message>
        <source>Quit an&amp;yway</source>
        <translation>仍然退出(&amp;Y)</translation>
    </message>
    <message>
        <source>Disconnect an&amp;yway</source>
        <translation>仍然断开连接(&amp;Y)</translation>
    </message>
    <message>
        <source>Registries are still loading, so this host may have more instances.</source>
        <translation>注册中心仍在加载，此主机可能还有更多实例。</translation>
    </message>
    <message>
        <source>%1 requires a user name and password. Connect again to sign in.</source>
        <translation>%1 需要用户名和密码。请重新连接以登录。</translation>
    </message>
    <message>
        <source>Select a single instance to edit its document.</source>
        <translation>请只选择一个实例来编辑其文档。</translation>
    </message>
    <message>
        <source>Your registration has expired. Resume its heartbeat first.</source>
        <translation>你的注册已过期。请先恢复其心跳。</translation>
    </message>
    <message>
        <source>Filter the history</source>
        <translation>筛选历史记录</translation>
    </message>
    <message>
        <source>Filter by service or host</source>
        <translation>按服务或主机筛选</translation>
    </message>
    <message>
        <source>Select instances of one service to compare them.</source>
        <translation>请选择同一服务的实例进行比较。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SessionSecrets</name>
    <message>
        <source>A password is required to connect.</source>
        <translation>连接需要密码。</translation>
    </message>
    <message>
        <source>The key passphrase is required to use the client certificate.</source>
        <translation>使用客户端证书需要私钥口令。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SessionTeam</name>
    <message>
        <source>The connection has history=local, which ignores shared answers.</source>
        <translation>此连接设置了 history=local，会忽略共享答复。</translation>
    </message>
    <message>
        <source>Shared answers are not read without a history.</source>
        <translation>没有历史时不会读取共享答复。</translation>
    </message>
    <message>
        <source>The answer for %1 is part of the history that release 1.5.0 shared from %2. Upgrade and start that recorder, and then take it back.</source>
        <translation>%1 的答复属于 1.5.0 版从 %2 共享的历史。请升级并启动该记录程序，然后再撤回。</translation>
    </message>
    <message>
        <source>Only %1 of %2 answers were shared. %3</source>
        <translation>%2 个答复中只共享了 %1 个。%3</translation>
    </message>
    <message>
        <source>Somebody has changed the answer for %1 since, so it stays as it is.</source>
        <translation>此后有人更改了 %1 的答复，因此它保持不变。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SettingsDialog</name>
    <message>
        <source>Settings</source>
        <translation>设置</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Appearance</source>
        <translation>外观</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>跟随系统</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>语言 / &amp;Language</translation>
    </message>
    <message>
        <source>Takes effect at the next start.</source>
        <translation>下次启动时生效。</translation>
    </message>
    <message>
        <source>C&amp;olour scheme</source>
        <translation>配色方案(&amp;O)</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1%</translation>
    </message>
    <message>
        <source>&amp;Zoom</source>
        <translation>缩放(&amp;Z)</translation>
    </message>
    <message>
        <source>Co&amp;mpact rows</source>
        <translation>紧凑行距(&amp;M)</translation>
    </message>
    <message>
        <source>Mo&amp;tion</source>
        <translation>动画(&amp;T)</translation>
    </message>
    <message>
        <source>Off</source>
        <translation>关闭</translation>
    </message>
    <message>
        <source>&amp;Show times in</source>
        <translation>时间显示为(&amp;S)</translation>
    </message>
    <message>
        <source>Local time</source>
        <translation>本地时间</translation>
    </message>
    <message>
        <source>UTC</source>
        <translation>UTC</translation>
    </message>
    <message>
        <source>Lease checks</source>
        <translation>租约检查</translation>
    </message>
    <message>
        <source>&amp;Queries per second</source>
        <translation>每秒查询数(&amp;Q)</translation>
    </message>
    <message>
        <source>Leases beyond this budget are shown as not checked.</source>
        <translation>超出此预算的租约显示为未检查。</translation>
    </message>
    <message>
        <source>C&amp;hange...</source>
        <translation>更改(&amp;H)...</translation>
    </message>
    <message>
        <source>&amp;Folder</source>
        <translation>文件夹(&amp;F)</translation>
    </message>
    <message>
        <source>M&amp;aximum size</source>
        <translation>大小上限(&amp;A)</translation>
    </message>
    <message>
        <source>Per cluster. At this size, old entries are deleted.</source>
        <translation>按集群计算。达到此大小时会删除旧条目。</translation>
    </message>
    <message>
        <source>&amp;Delete entries</source>
        <translation>删除条目(&amp;D)</translation>
    </message>
    <message>
        <source>When the size limit is reached</source>
        <translation>达到大小上限时</translation>
    </message>
    <message>
        <source>After a week</source>
        <translation>一周后</translation>
    </message>
    <message>
        <source>After a month</source>
        <translation>一个月后</translation>
    </message>
    <message>
        <source>After three months</source>
        <translation>三个月后</translation>
    </message>
    <message>
        <source>After a year</source>
        <translation>一年后</translation>
    </message>
    <message>
        <source>Confirmations</source>
        <translation>确认</translation>
    </message>
    <message>
        <source>Ask b&amp;efore closing a connection</source>
        <translation>关闭连接前询问(&amp;E)</translation>
    </message>
    <message>
        <source>If off, your registrations are removed without asking.
Production clusters always require confirmation.</source>
        <translation>若关闭此项，将不经询问直接注销你的注册。
生产集群始终需要确认。</translation>
    </message>
    <message>
        <source>Keyboard sho&amp;rtcuts...</source>
        <translation>键盘快捷键(&amp;R)...</translation>
    </message>
    <message>
        <source>Select the journal folder</source>
        <translation>选择事件日志文件夹</translation>
    </message>
    <message>
        <source>Journal and history</source>
        <translation>事件日志和历史记录</translation>
    </message>
    <message>
        <source>&amp;Keep the journal and history on disk</source>
        <translation>将事件日志和历史记录保存到磁盘(&amp;K)</translation>
    </message>
    <message>
        <source>Existing files are not moved.</source>
        <translation>现有文件不会被移动。</translation>
    </message>
    <message>
        <source> MiB</source>
        <translation> MiB</translation>
    </message>
    <message>
        <source>Ask &amp;before instances leave</source>
        <translation>注销实例前询问(&amp;B)</translation>
    </message>
    <message>
        <source>Delete the history beyond this limit, for all clusters?

%1

This can&apos;t be undone.</source>
        <translation>删除所有集群中超出此限制的历史记录？

%1

此操作无法撤销。</translation>
    </message>
    <message>
        <source>&amp;Delete</source>
        <translation>删除(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Cancel</source>
        <translation>取消(&amp;C)</translation>
    </message>
    <message>
        <source>No entry is that old yet. Each is deleted when it reaches that age.</source>
        <translation>目前还没有这么旧的条目。条目达到该期限时会被删除。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SettingsStore</name>
    <message>
        <source>Can&apos;t convert %1 to UTF-8: %2.</source>
        <translation>无法将 %1 转换为 UTF-8：%2。</translation>
    </message>
    <message>
        <source>Default settings are used. %1</source>
        <translation>正在使用默认设置。%1</translation>
    </message>
    <message>
        <source>Settings were not saved. %1</source>
        <translation>设置未保存。%1</translation>
    </message>
    <message>
        <source>The history is not kept on disk.</source>
        <translation>历史不会保存到磁盘。</translation>
    </message>
    <message>
        <source>Can&apos;t read %1: each line must be [section], key=value or a comment.</source>
        <translation>无法读取 %1：每一行必须是 [节]、键=值 或注释。</translation>
    </message>
    <message>
        <source>%1: there is no setting %2. Correct or remove it.</source>
        <translation>%1：没有 %2 这项设置。请更正或删除。</translation>
    </message>
    <message>
        <source>%1: %2 must be true or false.</source>
        <translation>%1：%2 必须是 true 或 false。</translation>
    </message>
    <message>
        <source>%1: put the value of %2 in double quotes.</source>
        <translation>%1：请用双引号括起 %2 的值。</translation>
    </message>
    <message>
        <source>%1: %2 must be one of %3.</source>
        <translation>%1：%2 必须是 %3 之一。</translation>
    </message>
    <message>
        <source>%1: %2 must be a whole number from %3 to %4.</source>
        <translation>%1：%2 必须是 %3 到 %4 之间的整数。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ShareChoice</name>
    <message>
        <source>For &amp;everyone on this cluster</source>
        <translation>对此集群上的所有人生效(&amp;E)</translation>
    </message>
    <message>
        <source>Comment</source>
        <translation>说明</translation>
    </message>
    <message>
        <source>Comment (optional)</source>
        <translation>说明（可选）</translation>
    </message>
    <message>
        <source>Stored only on this machine</source>
        <translation>只保存在本机</translation>
    </message>
    <message>
        <source>Stored only on this machine. %1</source>
        <translation>只保存在本机。%1</translation>
    </message>
    <message>
        <source>Stored in etcd, with your name: %1</source>
        <translation>保存在 etcd 中，并附上你的名字：%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SharedAnswer</name>
    <message>
        <source>Accepted by %1 (%2)</source>
        <translation>已由 %1 接受（%2）</translation>
    </message>
    <message>
        <source>Marked optional by %1 (%2)</source>
        <translation>已由 %1 标记为可选（%2）</translation>
    </message>
    <message>
        <source>Minimum of %1 set by %2 (%3)</source>
        <translation>最小值 %1 由 %2 设置（%3）</translation>
    </message>
    <message>
        <source>Accepted as permanent by %1 (%2)</source>
        <translation>已由 %1 接受为永久条目（%2）</translation>
    </message>
    <message>
        <source>%1: &quot;%2&quot;</source>
        <translation>%1：“%2”</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SharedConnection</name>
    <message>
        <source>the server is not etcd</source>
        <translation>该服务器不是 etcd</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SharedHistory</name>
    <message>
        <source>Part of the shared history is not used, because a newer release wrote %1. Upgrade this program.</source>
        <translation>部分共享历史未被使用，因为 %1 由较新的版本写入。请升级本程序。</translation>
    </message>
    <message>
        <source>Part of the shared history is not used, because %1 is from another cluster. %2</source>
        <translation>部分共享历史未被使用，因为 %1 来自另一个集群。%2</translation>
    </message>
    <message>
        <source>Part of the shared history is not used, because %1 is damaged. %2</source>
        <translation>部分共享历史未被使用，因为 %1 已损坏。%2</translation>
    </message>
    <message>
        <source>Run watch --record --share to replace it.</source>
        <translation>请运行 watch --record --share 将其替换。</translation>
    </message>
    <message>
        <source>Start the team&apos;s recorder to replace it.</source>
        <translation>请启动团队的记录程序将其替换。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SharedReader</name>
    <message>
        <source>The shared history could not be read. %1</source>
        <translation>无法读取共享历史。%1</translation>
    </message>
    <message>
        <source>This user may not read the team&apos;s answers, so alarms that were accepted stay. To allow it, run: %1</source>
        <translation>此用户无权读取团队的答复，因此已被接受的告警仍会显示。要授予权限，请运行：%1</translation>
    </message>
    <message>
        <source>Shared answers beyond 10,000 keys are ignored. Delete those below %1 that are no longer needed.</source>
        <translation>已忽略超出 10,000 个键的共享答复。请删除 %1 下不再需要的答复。</translation>
    </message>
    <message>
        <source>The shared answers could not be read. %1</source>
        <translation>无法读取共享答复。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SharedStatus</name>
    <message>
        <source>The shared history of %1 is too large to read. Upgrade this program, or delete the prefix %2.</source>
        <translation>%1 的共享历史过大，无法读取。请升级本程序，或删除前缀 %2。</translation>
    </message>
    <message>
        <source>%1 below %2</source>
        <translation>%2 下的 %1</translation>
    </message>
    <message>
        <source>a part of %1</source>
        <translation>%1 的一部分</translation>
    </message>
    <message>
        <source>Recorded by %1 since %2</source>
        <translation>由 %1 自 %2 起记录</translation>
    </message>
    <message>
        <source>Recorded by %1 from %2 until %3</source>
        <translation>由 %1 记录，从 %2 到 %3</translation>
    </message>
    <message>
        <source>%1, only for %2</source>
        <translation>%1，仅限 %2</translation>
    </message>
    <message>
        <source>The team&apos;s recorder on %1 has stopped. Its history ends at %2.</source>
        <translation>%1 上的团队记录程序已停止。其历史截止于 %2。</translation>
    </message>
    <message>
        <source>After eight days it no longer affects a verdict. Start the recorder again, or delete its history with: %1</source>
        <translation>八天后它不再影响判定。请重新启动记录程序，或用以下命令删除其历史：%1</translation>
    </message>
    <message>
        <source>Start it again, or later losses may be missed.</source>
        <translation>请重新启动它，否则可能漏掉之后的丢失。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ShortcutsDialog</name>
    <message>
        <source>&amp;Default</source>
        <translation>默认(&amp;D)</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>键盘快捷键</translation>
    </message>
    <message>
        <source>Search actions and shortcuts</source>
        <translation>搜索操作和快捷键</translation>
    </message>
    <message>
        <source>Press the new shortcut in either field. Backspace clears it.</source>
        <translation>在任一输入框中按下新的快捷键。按 Backspace 可清除。</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>&amp;All defaults</source>
        <translation>全部恢复默认(&amp;A)</translation>
    </message>
    <message>
        <source>All custom shortcuts will be reset to their defaults.</source>
        <translation>所有自定义快捷键都将恢复为默认值。</translation>
    </message>
    <message>
        <source>&amp;Reset all</source>
        <translation>全部重置(&amp;R)</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>菜单</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>操作</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>按键</translation>
    </message>
    <message>
        <source>&amp;Shortcut</source>
        <translation>快捷键(&amp;S)</translation>
    </message>
    <message>
        <source>Shortcut</source>
        <translation>快捷键</translation>
    </message>
    <message>
        <source>Second shortcut</source>
        <translation>第二快捷键</translation>
    </message>
    <message>
        <source>%1 (%2)</source>
        <translation>%1（%2）</translation>
    </message>
    <message>
        <source>Already used by %1.</source>
        <translation>已被“%1”使用。</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message>
        <source>Reassign shor&amp;tcut</source>
        <translation>重新分配快捷键(&amp;T)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::ShortenedLabel</name>
    <message>
        <source>Copy</source>
        <translation>复制</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SignsDialog</name>
    <message>
        <source>Legend</source>
        <translation>图例</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>降级</translation>
    </message>
    <message>
        <source>The instance is registered and kept alive by this app. The filter %1 shows only these instances.</source>
        <translation>该实例由本应用注册并保活。筛选条件 %1 只显示这类实例。</translation>
    </message>
    <message>
        <source>Pale row</source>
        <translation>浅色行</translation>
    </message>
    <message>
        <source>Last known value: the instance is no longer registered, or the cluster is not responding.</source>
        <translation>最后已知的值：实例已不再注册，或集群没有响应。</translation>
    </message>
    <message>
        <source>Instance</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>One running copy of a service: a key in etcd, with its address.</source>
        <translation>服务的一个运行副本：etcd 中的一个键，包含其地址。</translation>
    </message>
    <message>
        <source>Join, leave</source>
        <translation>注册、注销</translation>
    </message>
    <message>
        <source>An instance joins when its key is written (registered) and leaves when its key is deleted (deregistered).</source>
        <translation>写入实例的键即为注册（join），删除它的键即为注销（leave）。</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>Restarting</source>
        <translation>反复重启</translation>
    </message>
    <message>
        <source>A degraded service with a process that keeps ending and starting.</source>
        <translation>已降级的服务，其某个进程反复结束又启动。</translation>
    </message>
    <message>
        <source>yours</source>
        <translation>你的</translation>
    </message>
    <message>
        <source>A service with late, broken, unreachable or recently expired instances, or with fewer than its minimum.</source>
        <translation>服务有心跳延迟、损坏、不可达或最近过期的实例，或实例数低于最小值。</translation>
    </message>
    <message>
        <source>Deregistered</source>
        <translation>已注销</translation>
    </message>
    <message>
        <source>A service that has left and is not expected to run.</source>
        <translation>已注销且不要求运行的服务。</translation>
    </message>
    <message>
        <source>Alarm</source>
        <translation>告警</translation>
    </message>
    <message>
        <source>A service is down or degraded, or etcd has a failure, and there is evidence of that.</source>
        <translation>服务不可用或降级，或 etcd 出现故障，并且有相应的证据。</translation>
    </message>
    <message>
        <source>Incident</source>
        <translation>故障</translation>
    </message>
    <message>
        <source>An alarm with its cause, open or over. Problems lists the open ones, and History all. A dead host is one incident.</source>
        <translation>告警及其原因，可能尚未结束，也可能已经结束。“问题”列出尚未结束的故障，“历史”列出全部。一台主机宕机算作一起故障。</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>待确认项</translation>
    </message>
    <message>
        <source>A service is gone or much smaller, with no evidence of a failure. It stays in Problems until you answer, or the service recovers.</source>
        <translation>服务消失或实例大幅减少，但没有故障的证据。在你答复或服务恢复之前，它会一直留在“问题”中。</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>备注</translation>
    </message>
    <message>
        <source>A small or usual change. It needs no answer, and is never counted.</source>
        <translation>较小或常见的变化。无需答复，也从不计数。</translation>
    </message>
    <message>
        <source>Warning</source>
        <translation>警告</translation>
    </message>
    <message>
        <source>Any other finding, such as a key without a TTL or a certificate that expires soon.</source>
        <translation>其他任何发现，例如没有 TTL 的键或即将过期的证书。</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>未观察</translation>
    </message>
    <message>
        <source>Part of the past is missing, or has no times. The timeline&apos;s tool tip says why.</source>
        <translation>过去的记录有一部分缺失或没有时间。原因见时间线的工具提示。</translation>
    </message>
    <message>
        <source>test</source>
        <translation>测试</translation>
    </message>
    <message>
        <source>A test registration of another program. Its end raises no alarm, and it makes up for no lost instance.</source>
        <translation>另一个程序的测试注册。它的结束不会触发告警，它也不能弥补丢失的实例。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SourcePicker</name>
    <message>
        <source>Browse...</source>
        <translation>浏览...</translation>
    </message>
    <message>
        <source>Source of %1</source>
        <translation>%1 的来源</translation>
    </message>
    <message>
        <source>File or moment of %1</source>
        <translation>%1 的文件或时刻</translation>
    </message>
    <message>
        <source>Registry or namespace of %1</source>
        <translation>%1 的注册中心或命名空间</translation>
    </message>
    <message>
        <source>%1, now</source>
        <translation>%1（当前）</translation>
    </message>
    <message>
        <source>%1, earlier</source>
        <translation>%1（过去）</translation>
    </message>
    <message>
        <source>e.g. 90m, 18:02 or rev:1234</source>
        <translation>如 90m、18:02 或 rev:1234</translation>
    </message>
    <message>
        <source>Path of the file</source>
        <translation>文件路径</translation>
    </message>
    <message>
        <source>All services</source>
        <translation>所有服务</translation>
    </message>
    <message>
        <source>Namespace %1</source>
        <translation>命名空间 %1</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>所有文件 (*)</translation>
    </message>
    <message>
        <source>%1 is not a regular file.</source>
        <translation>%1 不是普通文件。</translation>
    </message>
    <message>
        <source>Snapshot file</source>
        <translation>快照文件</translation>
    </message>
    <message>
        <source>Select a snapshot</source>
        <translation>选择快照</translation>
    </message>
    <message>
        <source>Snapshots (*.jsonl *.json)</source>
        <translation>快照 (*.jsonl *.json)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StartPage</name>
    <message>
        <source>etcd registry browser</source>
        <translation>etcd 注册中心浏览器</translation>
    </message>
    <message>
        <source>See which services are registered in your etcd clusters, which are down, and why. Registries of Kratos, go-zero, Traefik, Patroni and other frameworks are detected automatically.</source>
        <translation>查看 etcd 集群中注册了哪些服务、哪些不可用以及原因。Kratos、go-zero、Traefik、Patroni 等框架的注册中心会被自动检测。</translation>
    </message>
    <message>
        <source>Connect to a cl&amp;uster</source>
        <translation>连接到集群(&amp;U)</translation>
    </message>
    <message>
        <source>Address, e.g. 127.0.0.1:2379</source>
        <translation>地址，如 127.0.0.1:2379</translation>
    </message>
    <message>
        <source>Connection string</source>
        <translation>连接字符串</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>连接(&amp;N)</translation>
    </message>
    <message>
        <source>&amp;Test...</source>
        <translation>测试(&amp;T)...</translation>
    </message>
    <message>
        <source>S&amp;ave...</source>
        <translation>保存(&amp;A)...</translation>
    </message>
    <message>
        <source>C&amp;ancel</source>
        <translation>取消(&amp;A)</translation>
    </message>
    <message>
        <source>No cluster yet?</source>
        <translation>还没有集群？</translation>
    </message>
    <message>
        <source>Start a de&amp;mo session</source>
        <translation>启动演示会话(&amp;M)</translation>
    </message>
    <message>
        <source>A private etcd with sample services. Everything is deleted when the session ends.</source>
        <translation>带示例服务的私有 etcd。会话结束时所有内容都会被删除。</translation>
    </message>
    <message>
        <source>one node</source>
        <translation>单个节点</translation>
    </message>
    <message>
        <source>several nodes, one namespace</source>
        <translation>多个节点，一个命名空间</translation>
    </message>
    <message>
        <source>Logo</source>
        <translation>徽标</translation>
    </message>
    <message>
        <source>Parsed connection</source>
        <translation>解析后的连接</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接...</translation>
    </message>
    <message>
        <source>Starting...</source>
        <translation>正在启动...</translation>
    </message>
    <message>
        <source>%1...</source>
        <translation>%1...</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>TLS with your own CA</source>
        <translation>使用自有 CA 的 TLS</translation>
    </message>
    <message>
        <source>TLS settings...</source>
        <translation>TLS 设置...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StatusLine</name>
    <message>
        <source>Retr&amp;y</source>
        <translation>重试(&amp;Y)</translation>
    </message>
    <message>
        <source>Stop running sc&amp;enario</source>
        <translation>停止运行场景(&amp;E)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StatusText</name>
    <message>
        <source>Polling every 2 s: watch events are delayed, possibly by a buffering proxy</source>
        <translation>每 2 秒轮询一次：监听事件有延迟，可能是代理缓冲所致</translation>
    </message>
    <message>
        <source>Connected, updated just now</source>
        <translation>已连接，刚刚更新</translation>
    </message>
    <message>
        <source>Polling, updated %1 ago</source>
        <translation>轮询中，%1前更新</translation>
    </message>
    <message>
        <source>Connected, updated %1 ago</source>
        <translation>已连接，%1前更新</translation>
    </message>
    <message>
        <source>Connecting...</source>
        <translation>正在连接...</translation>
    </message>
    <message>
        <source>No response since %1</source>
        <translation>自 %1 起无响应</translation>
    </message>
    <message>
        <source>Stale since %1: %2</source>
        <translation>自 %1 起数据已过时：%2</translation>
    </message>
    <message>
        <source>Catching up...</source>
        <translation>正在同步...</translation>
    </message>
    <message>
        <source>Catching up: %1</source>
        <translation>正在同步：%1</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>已暂停</translation>
    </message>
    <message>
        <source>Paused: no pending changes.</source>
        <translation>已暂停：没有待显示的变更。</translation>
    </message>
    <message>
        <source>Paused: 1 pending change.</source>
        <translation>已暂停：1 个变更待显示。</translation>
    </message>
    <message numerus="yes">
        <source>Paused: %Ln pending changes.</source>
        <translation>
            <numerusform>已暂停：%Ln 个变更待显示。</numerusform>
        </translation>
    </message>
    <message>
        <source>Last response from %1</source>
        <translation>最近的响应来自 %1</translation>
    </message>
    <message>
        <source>Endpoint %1</source>
        <translation>端点 %1</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 个节点</translation>
    </message>
    <message numerus="yes">
        <source>%n nodes</source>
        <translation>
            <numerusform>%n 个节点</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd %1</source>
        <translation>etcd %1</translation>
    </message>
    <message>
        <source>v2 API</source>
        <translation>v2 API</translation>
    </message>
    <message>
        <source>v3 API</source>
        <translation>v3 API</translation>
    </message>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>No node is reachable. %1 Showing data from %2.</source>
        <translation>没有可达的节点。%1 显示的是 %2 的数据。</translation>
    </message>
    <message>
        <source>%1 is unreachable%2. Other nodes are responding.</source>
        <translation>%1 不可达%2。其他节点响应正常。</translation>
    </message>
    <message>
        <source>%1 are unreachable. Other nodes are responding.</source>
        <translation>%1 不可达。其他节点响应正常。</translation>
    </message>
    <message>
        <source>Quorum lost: the cluster has no leader. Instances cannot join, leave or expire until quorum is restored. Showing data from %1.</source>
        <translation>已失去法定人数：集群没有 Leader。恢复之前，实例无法注册、注销或过期。显示的是 %1 的数据。</translation>
    </message>
    <message>
        <source>Storage quota exceeded on %1: new instances cannot join. Compact and defragment etcd, then disarm the alarm.</source>
        <translation>%1 已超出存储配额：新实例无法注册。请对 etcd 进行压缩和碎片整理，然后解除告警。</translation>
    </message>
    <message>
        <source>%1 has raised an alarm: %2. See etcdctl alarm list.</source>
        <translation>%1 触发了告警：%2。参见 etcdctl alarm list。</translation>
    </message>
    <message>
        <source>Quorum lost: instances cannot join, leave or expire</source>
        <translation>已失去法定人数：实例无法注册、注销或过期</translation>
    </message>
    <message>
        <source>Connection lost: showing data from %1</source>
        <translation>连接已断开：显示的是 %1 的数据</translation>
    </message>
    <message>
        <source>Storage quota exceeded: new instances cannot join</source>
        <translation>已超出存储配额：新实例无法注册</translation>
    </message>
    <message>
        <source>A node has raised an alarm</source>
        <translation>有节点触发了告警</translation>
    </message>
    <message>
        <source>%1/%2 members healthy</source>
        <translation>%1/%2 个成员健康</translation>
    </message>
    <message>
        <source>Connected, 1/1 members healthy</source>
        <translation>已连接，1/1 个成员健康</translation>
    </message>
    <message numerus="yes">
        <source>Connected, %n/%n members healthy</source>
        <translation>
            <numerusform>已连接，%n/%n 个成员健康</numerusform>
        </translation>
    </message>
    <message>
        <source>Stale since %1</source>
        <translation>自 %1 起数据已过时</translation>
    </message>
    <message>
        <source>v2 and v3 APIs</source>
        <translation>v2 和 v3 API</translation>
    </message>
    <message>
        <source>The services cannot be read at present. Showing data from %1.</source>
        <translation>目前无法读取服务。显示的是 %1 的数据。</translation>
    </message>
    <message>
        <source>Using spare member %1</source>
        <translation>正在使用备用成员 %1</translation>
    </message>
    <message>
        <source>Connected, reading the past: earlier losses may follow</source>
        <translation>已连接，正在读取历史：可能还会出现更早的丢失</translation>
    </message>
    <message>
        <source>%1, %2 unreachable</source>
        <comment>3 nodes, 1 unreachable</comment>
        <translation>%1，%2 个不可达</translation>
    </message>
    <message>
        <source>The cluster denies access. Sign in, or check your permissions. Showing data from %1.</source>
        <translation>集群拒绝访问。请登录，或检查你的权限。显示的是 %1 的数据。</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StoreChoice</name>
    <message>
        <source>This cluster now requires authentication in v3, but serves v2 without it. This program keeps using %1. Add api=v3 or api=v2 to the connection before its next start.</source>
        <translation>此集群的 v3 现在需要认证，但 v2 无需认证即可访问。本程序继续使用 %1。请在下次启动前在连接中添加 api=v3 或 api=v2。</translation>
    </message>
    <message>
        <source>This cluster requires authentication in v3, but v2 may be open, so it is unclear which store you mean. Add api=v3 to the connection for the protected store, which npm&apos;s clients do not see. Or add api=v2 for the store that they use, which v3&apos;s authentication does not protect.</source>
        <translation>此集群的 v3 需要认证，但 v2 可能无需认证，因此无法确定你要使用哪个存储。在连接中添加 api=v3 可使用受保护的存储，但 npm 客户端看不到它；添加 api=v2 可使用这些客户端所用的存储，但它不受 v3 认证的保护。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StoreQuestion</name>
    <message>
        <source>Choose a store</source>
        <translation>选择存储</translation>
    </message>
    <message>
        <source>Write to v&amp;3</source>
        <translation>写入 v3(&amp;3)</translation>
    </message>
    <message>
        <source>Write to v&amp;2</source>
        <translation>写入 v2(&amp;2)</translation>
    </message>
    <message>
        <source>This cluster requires authentication in v3, but v2 may be open.</source>
        <translation>此集群的 v3 需要认证，但 v2 可能无需认证。</translation>
    </message>
    <message>
        <source>v3 is protected, but npm&apos;s clients do not see it. v2 is the store that they use, and v3&apos;s authentication does not protect it.

To choose permanently, add api=v3 or api=v2 to the connection.</source>
        <translation>v3 受到保护，但 npm 客户端看不到它。v2 是这些客户端使用的存储，但不受 v3 认证的保护。

如需永久选择，请在连接中添加 api=v3 或 api=v2。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::StoryPanel</name>
    <message>
        <source>Show in Problems</source>
        <translation>在“问题”中显示</translation>
    </message>
    <message>
        <source>Clear selection</source>
        <translation>清除选择</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>事件</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>From %1 to %2</source>
        <translation>从 %1 到 %2</translation>
    </message>
    <message>
        <source>Up to %1</source>
        <translation>截至 %1</translation>
    </message>
    <message>
        <source>No matching service is recorded for this period.</source>
        <translation>此时间段内没有匹配服务的记录。</translation>
    </message>
    <message>
        <source>No events</source>
        <translation>没有事件</translation>
    </message>
    <message>
        <source>Events may be missing</source>
        <translation>可能缺少事件</translation>
    </message>
    <message>
        <source>No instance joined, changed or left in this period.</source>
        <translation>此时段内没有实例注册、变更或注销。</translation>
    </message>
    <message>
        <source>the end of the history</source>
        <translation>历史记录末尾</translation>
    </message>
    <message>
        <source>the moment before this began</source>
        <translation>此事开始之前</translation>
    </message>
    <message>
        <source>the moment before they were lost</source>
        <translation>丢失之前</translation>
    </message>
    <message>
        <source>%1, only for %2</source>
        <translation>%1，仅限 %2</translation>
    </message>
    <message>
        <source>Only the services of one incident or change, %1</source>
        <translation>仅含一起故障或一项变更涉及的服务，%1</translation>
    </message>
    <message>
        <source>At %1</source>
        <translation>%1</translation>
    </message>
    <message>
        <source>Loading...</source>
        <translation>正在加载...</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Summaries</name>
    <message>
        <source>%1 went from %2 to %3</source>
        <translation>%1 从 %2 变为 %3</translation>
    </message>
    <message>
        <source>1 instance of %1</source>
        <translation>%1 的 1 个实例</translation>
    </message>
    <message>
        <source>%1 instances of %2</source>
        <translation>%2 的 %1 个实例</translation>
    </message>
    <message>
        <source>%1 instances of %2 services</source>
        <translation>%2 个服务的 %1 个实例</translation>
    </message>
    <message>
        <source>%1 within %2</source>
        <translation>%1（%2内）</translation>
    </message>
    <message>
        <source>%1; %2 went down</source>
        <translation>%1；%2 变为不可用</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>版本 %1</translation>
    </message>
    <message>
        <source>%1; %2</source>
        <translation>%1；%2</translation>
    </message>
    <message>
        <source>%1 services</source>
        <translation>%1 个服务</translation>
    </message>
    <message>
        <source>%1 went down and came back after %2</source>
        <translation>%1 变为不可用，%2 后恢复</translation>
    </message>
    <message>
        <source>%1 went down and came back</source>
        <translation>%1 变为不可用，随后恢复</translation>
    </message>
    <message>
        <source>%1 restarted %2</source>
        <translation>%1 重启了 %2</translation>
    </message>
    <message>
        <source>%1; 1 service lost instances</source>
        <translation>%1；1 个服务丢失了实例</translation>
    </message>
    <message>
        <source>%1; %2 services lost instances</source>
        <translation>%1；%2 个服务丢失了实例</translation>
    </message>
    <message>
        <source>%1 went out of traffic</source>
        <translation>%1 不再接收流量</translation>
    </message>
    <message>
        <source>%1 has no instance in traffic</source>
        <translation>%1 没有接收流量的实例</translation>
    </message>
    <message>
        <source>%1 missed heartbeats or expired</source>
        <translation>%1错过心跳或已过期</translation>
    </message>
    <message>
        <source>%1 restarted %2 times after going to %3</source>
        <translation>%1 更新到 %3 后重启了 %2 次</translation>
    </message>
    <message>
        <source>%1 restarted %2 times</source>
        <translation>%1 重启了 %2 次</translation>
    </message>
    <message>
        <source>%1 is down</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1 are down</source>
        <translation>%1 不可用</translation>
    </message>
    <message>
        <source>%1 is gone</source>
        <translation>%1 已消失</translation>
    </message>
    <message>
        <source>%1 are gone</source>
        <translation>%1 已消失</translation>
    </message>
    <message>
        <source>%1 did not come back</source>
        <translation>%1 未恢复</translation>
    </message>
    <message>
        <source>%1 was down</source>
        <translation>%1 曾不可用</translation>
    </message>
    <message>
        <source>%1 were down</source>
        <translation>%1 曾不可用</translation>
    </message>
    <message>
        <source>%1 was gone</source>
        <translation>%1 曾消失</translation>
    </message>
    <message>
        <source>%1 were gone</source>
        <translation>%1 曾消失</translation>
    </message>
    <message>
        <source>%1 is degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>%1 are degraded</source>
        <translation>%1 降级</translation>
    </message>
    <message>
        <source>%1 is smaller</source>
        <translation>%1 规模缩小</translation>
    </message>
    <message>
        <source>%1 are smaller</source>
        <translation>%1 规模缩小</translation>
    </message>
    <message>
        <source>%1 was degraded</source>
        <translation>%1 曾降级</translation>
    </message>
    <message>
        <source>%1 were degraded</source>
        <translation>%1 曾降级</translation>
    </message>
    <message>
        <source>%1 was smaller</source>
        <translation>%1 规模曾缩小</translation>
    </message>
    <message>
        <source>%1 were smaller</source>
        <translation>%1 规模曾缩小</translation>
    </message>
    <message>
        <source>%1 at times</source>
        <translation>%1（间歇性）</translation>
    </message>
    <message>
        <source>1 instance was not replaced</source>
        <translation>1 个实例未被替换</translation>
    </message>
    <message>
        <source>%1 instances were not replaced</source>
        <translation>%1 个实例未被替换</translation>
    </message>
    <message>
        <source>; </source>
        <translation>；</translation>
    </message>
    <message>
        <source>%1; recovered after %2</source>
        <translation>%1；%2后恢复</translation>
    </message>
    <message>
        <source>It was always the instance at %1.</source>
        <translation>重启的始终是位于 %1 的实例。</translation>
    </message>
    <message>
        <source>The host or its connection to etcd probably failed.</source>
        <translation>很可能是该主机或其与 etcd 的连接发生了故障。</translation>
    </message>
    <message>
        <source>Something that they share probably failed.</source>
        <translation>很可能是它们共同依赖的部分发生了故障。</translation>
    </message>
    <message>
        <source>The keys expired at different times, as their TTLs range from %1 to %2.</source>
        <translation>各键的 TTL 从 %1到 %2不等，因此过期时间不同。</translation>
    </message>
    <message>
        <source>No restart since %1; the alarm ends within %2</source>
        <translation>自 %1 起未再重启；告警将在 %2内结束</translation>
    </message>
    <message>
        <source>1 instance</source>
        <translation>1 个实例</translation>
    </message>
    <message>
        <source>%1 instances</source>
        <translation>%1 个实例</translation>
    </message>
    <message>
        <source>%1 deregistered</source>
        <translation>%1 已注销</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1（位于 %2）</translation>
    </message>
    <message>
        <source>%1: %2 started, on %3</source>
        <translation>%1：%2 已启动，共 %3</translation>
    </message>
    <message>
        <source>%1 went from %2 to %3, on %4</source>
        <translation>%1 从 %2 变为 %3，共 %4</translation>
    </message>
    <message>
        <source>%1: %2 started beside %3, on %4 of %5 instances</source>
        <translation>%1：%2 与 %3 并行启动，占 %5 个实例中的 %4 个</translation>
    </message>
    <message>
        <source>%1: %2 ran for a time, on at most %3</source>
        <translation>%1：%2 运行了一段时间，最多 %3</translation>
    </message>
    <message>
        <source>%1: %2 ran for %3, on at most %4</source>
        <translation>%1：%2 运行了 %3，最多 %4</translation>
    </message>
    <message>
        <source>%1; %2 remains</source>
        <translation>%1；%2 仍在运行</translation>
    </message>
    <message>
        <source>%1; %2 remain</source>
        <translation>%1；%2 仍在运行</translation>
    </message>
    <message>
        <source>%1; %2 ended</source>
        <translation>%1；%2 已结束</translation>
    </message>
    <message>
        <source>%1 went from %2 to %3 and back</source>
        <translation>%1 从 %2 变为 %3，随后恢复原状</translation>
    </message>
    <message>
        <source>%1: 1 instance was replaced</source>
        <translation>%1：1 个实例被替换</translation>
    </message>
    <message>
        <source>%1: %2 instances were replaced</source>
        <translation>%1：%2 个实例被替换</translation>
    </message>
    <message>
        <source>the former one</source>
        <translation>原实例</translation>
    </message>
    <message>
        <source>the former ones</source>
        <translation>原实例</translation>
    </message>
    <message>
        <source>%1 reported: %2</source>
        <translation>%1 报告：%2</translation>
    </message>
    <message>
        <source>%1 was broken</source>
        <translation>%1 曾损坏</translation>
    </message>
    <message>
        <source>%1 were broken</source>
        <translation>%1 曾损坏</translation>
    </message>
    <message>
        <source>%1 was not usable</source>
        <translation>%1 曾不可用</translation>
    </message>
    <message>
        <source>%1 were not usable</source>
        <translation>%1 曾不可用</translation>
    </message>
    <message>
        <source>%1, by the health check</source>
        <translation>%1，依据健康检查</translation>
    </message>
    <message>
        <source>%1 missed heartbeats or lost their keys</source>
        <translation>%1 错过心跳或丢失了键</translation>
    </message>
    <message>
        <source>The other keys there had longer TTLs, so it is not known whether their processes ran.</source>
        <translation>那里的其他键 TTL 更长，因此无法得知其进程是否在运行。</translation>
    </message>
    <message>
        <source>%1, after %2 without a heartbeat</source>
        <translation>%1，此前已有 %2 没有心跳</translation>
    </message>
    <message>
        <source>%1, the first after %2 without a heartbeat</source>
        <translation>%1，其中第一个此前已有 %2 没有心跳</translation>
    </message>
    <message>
        <source>Accepted as normal</source>
        <translation>已视为正常</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SummaryModel</name>
    <message numerus="yes">
        <source>%Ln versions</source>
        <translation>
            <numerusform>%Ln 个版本</numerusform>
        </translation>
    </message>
    <message>
        <source>no version</source>
        <translation>无版本</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>未观察</translation>
    </message>
    <message>
        <source>Lowest %L1, highest %L2 in %3 min observed</source>
        <translation>在观察的 %3 分钟内，最低 %L1，最高 %L2</translation>
    </message>
    <message>
        <source>No instances, was %L1</source>
        <translation>没有实例，原有 %L1 个</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>健康</translation>
    </message>
    <message>
        <source>No instances</source>
        <translation>没有实例</translation>
    </message>
    <message>
        <source>Degraded: %1</source>
        <translation>降级：%1</translation>
    </message>
    <message>
        <source>Unknown (was: %1)</source>
        <translation>未知（此前：%1）</translation>
    </message>
    <message>
        <source>(unknown)</source>
        <translation>（未知）</translation>
    </message>
    <message>
        <source>%L1 of %L2</source>
        <translation>%L1 / %L2</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>%1前</translation>
    </message>
    <message>
        <source>Instances receiving traffic. A dotted line marks time that was not observed.</source>
        <translation>正在接收流量的实例。虚线表示未观察的时段。</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>服务</translation>
    </message>
    <message>
        <source>Registry</source>
        <translation>注册中心</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>命名空间</translation>
    </message>
    <message>
        <source>Instances</source>
        <translation>实例</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>状态</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>版本</translation>
    </message>
    <message>
        <source>Last %1 min</source>
        <translation>最近 %1 分钟</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>最近一小时</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>已丢失</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>运行中</translation>
    </message>
    <message>
        <source>Last change</source>
        <translation>上次变更</translation>
    </message>
    <message>
        <source>Went down %1</source>
        <translation>变为不可用：%1</translation>
    </message>
    <message>
        <source>When an instance last joined, changed, left or expired.</source>
        <translation>实例最近一次注册、变更、注销或过期的时间。</translation>
    </message>
    <message>
        <source>Instances that were lost on this host and have not been replaced.</source>
        <translation>在此主机上丢失且尚未被替代的实例。</translation>
    </message>
    <message>
        <source>Checking...</source>
        <translation>正在检查...</translation>
    </message>
    <message>
        <source>Down since %1</source>
        <translation>自 %1 起不可用</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 及另外 %2 个</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::SummaryView</name>
    <message>
        <source>Hosts</source>
        <translation>主机</translation>
    </message>
    <message>
        <source>Services</source>
        <translation>服务</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TableView</name>
    <message>
        <source>Copy ro&amp;ws</source>
        <translation>复制行(&amp;W)</translation>
    </message>
    <message>
        <source>E&amp;xport table...</source>
        <translation>导出表格(&amp;X)...</translation>
    </message>
    <message>
        <source>Export table</source>
        <translation>导出表格</translation>
    </message>
    <message>
        <source>CSV (*.csv)</source>
        <translation>CSV (*.csv)</translation>
    </message>
    <message>
        <source>TSV (*.tsv)</source>
        <translation>TSV (*.tsv)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TestDialog</name>
    <message>
        <source>Connection test: %1</source>
        <translation>连接测试：%1</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>Result</source>
        <translation>结果</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>耗时</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>步骤</translation>
    </message>
    <message>
        <source>The test changes nothing on the cluster.</source>
        <translation>测试不会更改集群中的任何内容。</translation>
    </message>
    <message>
        <source>&amp;Close</source>
        <translation>关闭(&amp;C)</translation>
    </message>
    <message>
        <source>The connection works. Nothing on the cluster was changed.</source>
        <translation>连接正常。未更改集群中的任何内容。</translation>
    </message>
    <message>
        <source>The connection works, but not through every node.
%1</source>
        <translation>连接正常，但并非每个节点都可用。
%1</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>失败</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>成功</translation>
    </message>
    <message>
        <source>%1 ms</source>
        <translation>%1 毫秒</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TestMarker</name>
    <message>
        <source>If a history is shared here, colleagues will see an outage when this test ends. That could not be read. %1</source>
        <translation>如果此处共享了历史，同事会在此测试结束时看到故障。但无法读取是否如此。%1</translation>
    </message>
    <message>
        <source>In v2, a test can be marked only where a history is shared. Colleagues who are watching will see an outage when this one ends.</source>
        <translation>在 v2 中，只有共享了历史才能标记测试。正在观察的同事会在此测试结束时看到故障。</translation>
    </message>
    <message>
        <source>Colleagues will see an outage when this test ends, because it could not be marked as a test. %1</source>
        <translation>同事会在此测试结束时看到故障，因为无法将它标记为测试。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TimeBounds</name>
    <message>
        <source>between %1 and %2</source>
        <translation>%1 至 %2 之间</translation>
    </message>
    <message>
        <source>before %1</source>
        <translation>%1 之前</translation>
    </message>
    <message>
        <source>after %1</source>
        <translation>%1 之后</translation>
    </message>
    <message>
        <source>at an unknown time</source>
        <translation>时间未知</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TimelineView</name>
    <message>
        <source>Timeline</source>
        <translation>时间线</translation>
    </message>
    <message>
        <source>Not observed, in order: %1</source>
        <translation>未观察到（按先后顺序）：%1</translation>
    </message>
    <message>
        <source>Not observed</source>
        <translation>未观察</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1，%2</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>not known</source>
        <translation>未知</translation>
    </message>
    <message>
        <source>A leader was elected.</source>
        <translation>选出了 Leader。</translation>
    </message>
    <message>
        <source>The connection or quorum was lost.</source>
        <translation>连接断开或失去了法定人数。</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>部署</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>不可用</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>降级</translation>
    </message>
    <message>
        <source>Election</source>
        <translation>选举</translation>
    </message>
    <message>
        <source>etcd unavailable</source>
        <translation>etcd 不可用</translation>
    </message>
    <message>
        <source>Up and Down select a service, Left and Right a moment, and with Shift a span. Enter opens it.</source>
        <translation>上下键选择服务，左右键选择时刻，按住 Shift 选择时段。按 Enter 打开。</translation>
    </message>
    <message>
        <source>%L1 more affected services</source>
        <translation>另有 %L1 个受影响的服务</translation>
    </message>
    <message>
        <source>1 unaffected service</source>
        <translation>1 个未受影响的服务</translation>
    </message>
    <message>
        <source>%L1 unaffected services</source>
        <translation>%L1 个未受影响的服务</translation>
    </message>
    <message>
        <source>Click for the instances of a moment, or drag for the events of a span.</source>
        <translation>单击查看某一时刻的实例，拖动查看某一时段的事件。</translation>
    </message>
    <message>
        <source>Then</source>
        <translation>当时</translation>
    </message>
    <message>
        <source>At end</source>
        <translation>结束时</translation>
    </message>
    <message>
        <source>Down for %1, from %2 to %3.</source>
        <translation>不可用 %1，从 %2 到 %3。</translation>
    </message>
    <message>
        <source>Instances at the end of the timeline, or at the selected moment</source>
        <translation>时间线末尾或所选时刻的实例数</translation>
    </message>
    <message>
        <source>Lost</source>
        <translation>丢失</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>待确认项</translation>
    </message>
    <message>
        <source>Not observed: events are missing here.</source>
        <translation>未观察：此处缺少事件。</translation>
    </message>
    <message>
        <source>Not observed: nothing is recorded for this registry here.</source>
        <translation>未观察：此处没有该注册中心的记录。</translation>
    </message>
    <message>
        <source>Not observed: etcd has kept the order of the events, but not their times.</source>
        <translation>未观察：etcd 保留了事件的顺序，但没有保留时间。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TitledLayout</name>
    <message>
        <source>The namespaces of this registry begin with %1.</source>
        <translation>此注册中心的命名空间以 %1 开头。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TlsFiles</name>
    <message>
        <source>%1 is encrypted, and no passphrase was given</source>
        <translation>%1 已加密，但未提供口令</translation>
    </message>
    <message>
        <source>wrong passphrase for %1</source>
        <translation>%1 的口令错误</translation>
    </message>
    <message>
        <source>%1 is a damaged PKCS#12 file</source>
        <translation>%1 是已损坏的 PKCS#12 文件</translation>
    </message>
    <message>
        <source>%1 uses a cipher that OpenSSL lacks here: export it again with AES</source>
        <translation>%1 使用了本机 OpenSSL 不支持的加密算法：请用 AES 重新导出</translation>
    </message>
    <message>
        <source>%1 is a PKCS#7 bundle: convert it with openssl pkcs7 -print_certs</source>
        <translation>%1 是 PKCS#7 证书包：请用 openssl pkcs7 -print_certs 转换</translation>
    </message>
    <message>
        <source>%1 contains a key but no certificate</source>
        <translation>%1 含有私钥，但没有证书</translation>
    </message>
    <message>
        <source>%1 contains no PEM or DER certificate</source>
        <translation>%1 不含 PEM 或 DER 证书</translation>
    </message>
    <message>
        <source>%1 contains a certificate but no key</source>
        <translation>%1 含有证书，但没有私钥</translation>
    </message>
    <message>
        <source>%1 contains no PEM or DER key</source>
        <translation>%1 不含 PEM 或 DER 私钥</translation>
    </message>
    <message>
        <source>%1 expired on %2</source>
        <translation>%1 已于 %2 过期</translation>
    </message>
    <message>
        <source>%1 is not valid before %2</source>
        <translation>%1 在 %2 之前尚未生效</translation>
    </message>
    <message>
        <source>%1 is not a client certificate: it lacks clientAuth</source>
        <translation>%1 不是客户端证书：缺少 clientAuth</translation>
    </message>
    <message>
        <source>the key %1 does not match the certificate %2</source>
        <translation>私钥 %1 与证书 %2 不匹配</translation>
    </message>
    <message>
        <source>%1 contains no key. Set both cert and key, or ETCDCTL_CERT and ETCDCTL_KEY.</source>
        <translation>%1 不含私钥。请同时设置 cert 和 key，或 ETCDCTL_CERT 和 ETCDCTL_KEY。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Tour</name>
    <message>
        <source>Step %1 of %2: done</source>
        <translation>第 %1 步，共 %2 步：已完成</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>第 %1 步，共 %2 步</translation>
    </message>
    <message>
        <source>This is a real cluster, so steps that change data are skipped.</source>
        <translation>这是真实的集群，因此会跳过更改数据的步骤。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TourBubble</name>
    <message>
        <source>End the tour</source>
        <translation>结束导览</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>上一步</translation>
    </message>
    <message>
        <source>Finish</source>
        <translation>完成</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>下一步</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TourPictures</name>
    <message>
        <source>Cannot complete tour step %1.</source>
        <translation>无法完成导览步骤 %1。</translation>
    </message>
    <message>
        <source>Cannot save the screenshot. %1</source>
        <translation>无法保存截图。%1</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Transfer</name>
    <message>
        <source>The file exceeds the limit of %1 instances. Split it.</source>
        <translation>文件超过了 %1 个实例的上限。请将其拆分。</translation>
    </message>
    <message>
        <source>import reads JSON as printed by export, or by etcdctl get -w json.</source>
        <translation>import 读取的是 export 或 etcdctl get -w json 输出的 JSON。</translation>
    </message>
    <message>
        <source>this is a scenario. Run it with apply.</source>
        <translation>这是场景文件。请用 apply 运行。</translation>
    </message>
    <message>
        <source>this value has no service name or key: %1</source>
        <translation>此值没有服务名或键：%1</translation>
    </message>
    <message>
        <source>key is not valid Unicode</source>
        <translation>key 不是有效的 Unicode</translation>
    </message>
    <message>
        <source>the field document is missing</source>
        <translation>缺少 document 字段</translation>
    </message>
    <message>
        <source>a key or value of etcdctl&apos;s output is not valid base64</source>
        <translation>etcdctl 输出中的某个键或值不是有效的 base64</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>第 %1 行：%2</translation>
    </message>
    <message>
        <source>Checking</source>
        <translation>正在检查</translation>
    </message>
    <message>
        <source>The file is incomplete: etcdctl was run with --limit.</source>
        <translation>文件不完整：运行 etcdctl 时使用了 --limit。</translation>
    </message>
    <message>
        <source>Skipped keys that are not instances of a known layout: %1, from line %2.</source>
        <translation>已跳过不属于已知布局实例的键：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>Skipped instances of read-only layouts: %1, from line %2.</source>
        <translation>已跳过只读布局的实例：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>Skipped instances that their framework could not read: %1, from line %2.</source>
        <translation>已跳过其框架无法读取的实例：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>Keys that do not match their document are written unchanged: %1, from line %2. Remove the field key to derive it from the document.</source>
        <translation>与文档不匹配的键将原样写入：%1 个，从第 %2 行起。删除 key 字段即可根据文档生成键。</translation>
    </message>
    <message>
        <source>Documents without a key get the connection&apos;s namespace and TTL: %1, from line %2.</source>
        <translation>没有键的文档将使用连接的命名空间和 TTL：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>Keys whose TTL is not in the file get the connection&apos;s: %1, from line %2.</source>
        <translation>文件中未给出 TTL 的键将使用连接的 TTL：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>this object has no key, and no name and address as in a native document. Use lines as export writes them, or name the document&apos;s layout with --layout.</source>
        <translation>此对象没有键，也没有原生文档中的名称和地址。请使用 export 输出的行，或用 --layout 指定文档的布局。</translation>
    </message>
    <message>
        <source>document must be a JSON object</source>
        <translation>document 必须是 JSON 对象</translation>
    </message>
    <message>
        <source>%1 is outside the connection&apos;s namespace, %2</source>
        <translation>%1 不在连接的命名空间 %2 之内</translation>
    </message>
    <message>
        <source>%1 has no address</source>
        <translation>%1 没有地址</translation>
    </message>
    <message>
        <source>Permanent keys that are converted to this layout get the connection&apos;s TTL and will expire: %1, from line %2.</source>
        <translation>转换为此布局的永久键将使用连接的 TTL 并会过期：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>Keys whose TTL is not in the file are restored as permanent, which is normal in their layout: %1, from line %2.</source>
        <translation>文件中没有 TTL 的键按其布局的惯例恢复为永久键：%1 个，从第 %2 行起。</translation>
    </message>
    <message>
        <source>the file must be a JSON export, or the output of etcdctl get -w json.</source>
        <translation>文件必须是 JSON 导出文件，或 etcdctl get -w json 的输出。</translation>
    </message>
    <message>
        <source>this object has no key, and no name and address as in a native document. Use an export that includes the keys.</source>
        <translation>此对象没有键，也没有原生文档中的名称和地址。请使用包含键的导出文件。</translation>
    </message>
    <message>
        <source>invalid JSON: %1, at line %2, column %3; %4</source>
        <translation>JSON 无效：%1，位于第 %2 行第 %3 列；%4</translation>
    </message>
    <message>
        <source>unknown field %1; expected layout, root, api, key, ttl or document</source>
        <translation>未知字段 %1；应为 layout、root、api、key、ttl 或 document</translation>
    </message>
    <message>
        <source>api must be v2 or v3</source>
        <translation>api 必须是 v2 或 v3</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::TypedSecrets</name>
    <message>
        <source>The secret was not saved, so you will be prompted for it in later sessions. %1</source>
        <translation>密码未保存，以后的会话中会提示输入。%1</translation>
    </message>
    <message>
        <source>The password of %1 was saved in the system keychain.</source>
        <translation>%1 的密码已保存到系统钥匙串。</translation>
    </message>
    <message>
        <source>The key passphrase of %1 was saved in the system keychain.</source>
        <translation>%1 的私钥口令已保存到系统钥匙串。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::UndoStack</name>
    <message>
        <source>Cancelled. Nothing was changed.</source>
        <translation>已取消，未做任何更改。</translation>
    </message>
    <message>
        <source>This app no longer keeps that registration alive.</source>
        <translation>本应用已不再为该注册保活。</translation>
    </message>
    <message>
        <source>Resumed the heartbeat of %1.</source>
        <translation>已恢复 %1 的心跳。</translation>
    </message>
    <message>
        <source>Paused the heartbeat of %1.</source>
        <translation>已暂停 %1 的心跳。</translation>
    </message>
    <message>
        <source>Undid Join: %1 left.</source>
        <translation>已撤销注册：%1 已注销。</translation>
    </message>
    <message>
        <source>Undid Leave.</source>
        <translation>已撤销注销。</translation>
    </message>
    <message>
        <source>The previous value is no longer stored.</source>
        <translation>原值已不再保存。</translation>
    </message>
    <message>
        <source>Another client has registered that key meanwhile.</source>
        <translation>另一个客户端已在此期间注册了该键。</translation>
    </message>
    <message>
        <source>Accept as normal</source>
        <translation>视为正常</translation>
    </message>
    <message>
        <source>Monitoring (%1)</source>
        <translation>监控方式（%1）</translation>
    </message>
    <message>
        <source>Accept as normal (%1)</source>
        <translation>视为正常（%1）</translation>
    </message>
    <message>
        <source>address change (%1)</source>
        <translation>地址更改（%1）</translation>
    </message>
    <message>
        <source>Join (%1)</source>
        <translation>注册（%1）</translation>
    </message>
    <message>
        <source>Pause heartbeat (%1)</source>
        <translation>暂停心跳（%1）</translation>
    </message>
    <message>
        <source>Resume heartbeat (%1)</source>
        <translation>恢复心跳（%1）</translation>
    </message>
    <message>
        <source>Set weight (%1)</source>
        <translation>设置权重（%1）</translation>
    </message>
    <message>
        <source>Drain (%1)</source>
        <translation>摘流（%1）</translation>
    </message>
    <message>
        <source>Undrain (%1)</source>
        <translation>恢复流量（%1）</translation>
    </message>
    <message>
        <source>Edit (%1)</source>
        <translation>编辑（%1）</translation>
    </message>
    <message>
        <source>%L1 services</source>
        <translation>%L1 个服务</translation>
    </message>
    <message>
        <source>Restore the previous monitoring of %1 on %2?</source>
        <translation>要恢复 %2 上 %1 之前的监控方式吗？</translation>
    </message>
    <message>
        <source>This takes back the minimum of %L1, so an outage may no longer raise an alarm.</source>
        <translation>这会撤回最少实例数 %L1，故障可能不再触发告警。</translation>
    </message>
    <message>
        <source>With the previous setting, an outage may no longer raise an alarm.</source>
        <translation>使用之前的设置时，故障可能不再触发告警。</translation>
    </message>
    <message>
        <source>Deregister %1 from %2?</source>
        <translation>要从 %2 注销 %1 吗？</translation>
    </message>
    <message>
        <source>Undid the address change: restored %1.</source>
        <translation>已撤销地址更改：已恢复 %1。</translation>
    </message>
    <message>
        <source>Undo the address change, and register %1 on %2 again?</source>
        <translation>要撤销地址更改，并在 %2 上重新注册 %1 吗？</translation>
    </message>
    <message>
        <source>Register %1 on %2 again?</source>
        <translation>要在 %2 上重新注册 %1 吗？</translation>
    </message>
    <message>
        <source>Undid the last change to monitoring.</source>
        <translation>已撤销对监控方式的上次更改。</translation>
    </message>
    <message>
        <source>Undid the last change to monitoring, for everyone.</source>
        <translation>已为所有人撤销对监控方式的上一次更改。</translation>
    </message>
    <message>
        <source>Take back the answer for %1 on %2, for everyone?</source>
        <translation>为所有人撤回 %2 上 %1 的答复？</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::UserFile</name>
    <message>
        <source>line %1, column %2 is not UTF-8. Save the file as UTF-8</source>
        <translation>第 %1 行第 %2 列不是 UTF-8。请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>standard input</source>
        <translation>标准输入</translation>
    </message>
    <message>
        <source>Can&apos;t read %1: %2.</source>
        <translation>无法读取 %1：%2。</translation>
    </message>
    <message>
        <source>it exceeds the size limit of %1 KiB</source>
        <translation>它超过了 %1 KiB 的大小上限</translation>
    </message>
    <message>
        <source>it exceeds the size limit of %1 MiB</source>
        <translation>它超过了 %1 MiB 的大小上限</translation>
    </message>
    <message>
        <source>it is not valid %1. Save the file as UTF-8</source>
        <translation>它不是有效的 %1。请将文件保存为 UTF-8</translation>
    </message>
    <message>
        <source>it is part of a database, such as the history. Select another file</source>
        <translation>它是数据库（如历史记录）的一部分。请选择其他文件</translation>
    </message>
    <message>
        <source>it is binary, or UTF-16 without a byte order mark. Save the file as UTF-8</source>
        <translation>它是二进制文件，或不带字节顺序标记的 UTF-16。请将文件保存为 UTF-8</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::V2Availability</name>
    <message>
        <source>All members of the cluster have turned off the v2 API. This program and its registrations now use v3.</source>
        <translation>集群的所有成员都已关闭 v2 API。本程序及其注册现已改用 v3。</translation>
    </message>
    <message>
        <source>The cluster now serves the v2 API. This program and its registrations now use v2, as npm&apos;s clients and new ones do.</source>
        <translation>集群现已提供 v2 API。本程序及其注册现已改用 v2，与 npm 客户端和新启动的客户端一致。</translation>
    </message>
    <message>
        <source>The cluster now serves the v2 API, which npm&apos;s clients and new ones use. This program has used v3 for over an hour, and stays there. Restart it to use v2, or add api=v3 to the connections that should use v3.</source>
        <translation>集群现已提供 v2 API，npm 客户端和新启动的客户端会使用它。本程序使用 v3 已超过一小时，将继续使用 v3。重启本程序即可改用 v2；对于应使用 v3 的连接，请添加 api=v3。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::Wall</name>
    <message>
        <source>&amp;Mask addresses</source>
        <translation>隐藏地址(&amp;M)</translation>
    </message>
    <message>
        <source>E&amp;xit full screen</source>
        <translation>退出全屏(&amp;X)</translation>
    </message>
    <message>
        <source>Escape</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>集群</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more, all healthy</source>
        <translation>
            <numerusform>另有 %Ln 个，均健康</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more, %1 with problems</source>
        <translation>
            <numerusform>另有 %Ln 个，其中 %1 个有问题</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2</source>
        <comment>shop/orders: 10.0.0.5:8080 joined</comment>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>某节点</translation>
    </message>
    <message>
        <source>an instance</source>
        <translation>某实例</translation>
    </message>
    <message>
        <source>an instance&apos;s document changed</source>
        <translation>某实例的文档已变更</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1：%2</translation>
    </message>
    <message>
        <source>%1 unknown</source>
        <translation>%1 个未知</translation>
    </message>
    <message>
        <source>%1 healthy</source>
        <translation>%1 个健康</translation>
    </message>
    <message>
        <source>, </source>
        <translation>、</translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more</source>
        <translation>
            <numerusform>另有 %Ln 个</numerusform>
        </translation>
    </message>
    <message>
        <source>1 service</source>
        <translation>1 个服务</translation>
    </message>
    <message numerus="yes">
        <source>%Ln services</source>
        <translation>
            <numerusform>%Ln 个服务</numerusform>
        </translation>
    </message>
    <message>
        <source>Showing services in full screen</source>
        <translation>正在全屏显示服务</translation>
    </message>
    <message>
        <source>Not all services have been checked</source>
        <translation>尚未检查所有服务</translation>
    </message>
    <message>
        <source>All services are healthy</source>
        <translation>所有服务均健康</translation>
    </message>
    <message>
        <source>%1 deregistered</source>
        <translation>%1 个已注销</translation>
    </message>
    <message>
        <source>1 service is down.</source>
        <translation>1 个服务不可用。</translation>
    </message>
    <message>
        <source>%L1 services are down.</source>
        <translation>%L1 个服务不可用。</translation>
    </message>
    <message>
        <source>1 service is degraded.</source>
        <translation>1 个服务降级。</translation>
    </message>
    <message>
        <source>%L1 services are degraded.</source>
        <translation>%L1 个服务降级。</translation>
    </message>
    <message>
        <source> </source>
        <comment>between sentences</comment>
        <translation> </translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WallTile</name>
    <message>
        <source>, </source>
        <translation>，</translation>
    </message>
    <message>
        <source>Degraded</source>
        <translation>降级</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WatchV2</name>
    <message>
        <source>a watch event is too large</source>
        <translation>监听事件过大</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WatchV3</name>
    <message>
        <source>the missed events exceed %1 MiB</source>
        <translation>错过的事件超过了 %1 MiB</translation>
    </message>
    <message>
        <source>a watch response is too large or malformed</source>
        <translation>监听响应过大或格式错误</translation>
    </message>
    <message>
        <source>the history up to revision %1 was compacted</source>
        <translation>修订版本 %1 之前的历史已被压缩</translation>
    </message>
    <message>
        <source>the node cancelled the watch</source>
        <translation>节点取消了监听</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WriteGuard</name>
    <message>
        <source>This connection is read-only.</source>
        <translation>此连接为只读。</translation>
    </message>
    <message>
        <source>Changes are blocked until it is known whether this cluster is saved as production or read-only.</source>
        <translation>在确定此集群是否已保存为生产环境或只读之前，更改会被阻止。</translation>
    </message>
    <message>
        <source>This cluster is in production, so the change must be confirmed. Try again.</source>
        <translation>此集群属于生产环境，更改必须经过确认。请重试。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WriteGuards</name>
    <message>
        <source>Discard your input?</source>
        <translation>要放弃输入的内容吗？</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>放弃(&amp;D)</translation>
    </message>
    <message>
        <source>&amp;Keep editing</source>
        <translation>继续编辑(&amp;K)</translation>
    </message>
    <message>
        <source>You can undo this in the Edit menu.</source>
        <translation>可在“编辑”菜单中撤销。</translation>
    </message>
    <message>
        <source>You can undo this with %1.</source>
        <translation>可按 %1 撤销。</translation>
    </message>
    <message>
        <source>Store *** in place of a secret?

The text seems to have been copied while its secrets were hidden. etcd would get the asterisks, not the secret. To copy the real value, press Show secrets first.</source>
        <translation>用 *** 代替敏感信息进行存储？

这段文本似乎是在敏感信息被隐藏时复制的。etcd 将收到星号，而不是敏感信息。要复制真实的值，请先点击“显示敏感信息”。</translation>
    </message>
    <message>
        <source>Store the &amp;asterisks</source>
        <translation>存储星号(&amp;A)</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WritesV2</name>
    <message>
        <source>The key is too long for etcd&apos;s v2 API. Use a shorter name or namespace.</source>
        <translation>该键对 etcd 的 v2 API 来说过长。请使用更短的名称或命名空间。</translation>
    </message>
</context>
<context>
    <name>EtcdRegistry::WritesV3</name>
    <message>
        <source>read and write permission are needed, to leave other clients&apos; keys alone</source>
        <translation>需要读写权限，以免改动其他客户端的键</translation>
    </message>
</context>
<context>
    <name>Manual</name>
    <message>
        <source>The manual is not installed. It is in the docs folder of the source code.</source>
        <translation>未安装手册。手册位于源代码的 docs 文件夹中。</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>手册</translation>
    </message>
    <message>
        <source>%1 can&apos;t be opened from here.</source>
        <translation>无法从这里打开 %1。</translation>
    </message>
    <message>
        <source>Back</source>
        <translation>后退</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>目录</translation>
    </message>
    <message>
        <source>Find</source>
        <translation>查找</translation>
    </message>
</context>
<context>
    <name>Route</name>
    <message>
        <source>TLS options need https: use https for every host, or remove the options.</source>
        <translation>TLS 选项需要 https：请对每个主机使用 https，或删除这些选项。</translation>
    </message>
</context>
<context>
    <name>Sentence</name>
    <message>
        <source>%1.</source>
        <translation>%1。</translation>
    </message>
</context>
<context>
    <name>Stream</name>
    <message>
        <source>the node closed the stream</source>
        <translation>节点关闭了流</translation>
    </message>
    <message>
        <source>no response in time</source>
        <translation>未及时响应</translation>
    </message>
</context>
<context>
    <name>Tour</name>
    <message>
        <source>Press *Inspect* to see all details of the selected instance. In the table, Enter does the same.</source>
        <translation>点击*检视*可看到所选实例的全部详情。在表格中按 Enter 效果相同。</translation>
    </message>
    <message>
        <source>Clients read this document to find the service. Below it are the etcd key and the time until it expires.</source>
        <translation>客户端通过读取此文档来找到服务。文档下方是 etcd 键和距过期的时间。</translation>
    </message>
    <message>
        <source>Now register a service of your own: press *Join*.</source>
        <translation>现在注册一个你自己的服务：点击*注册实例*。</translation>
    </message>
    <message>
        <source>The heartbeat of “hello” has stopped, as if its process had crashed. Watch the *Expires in* column: at zero, etcd deletes the key.</source>
        <translation>“hello”的心跳已停止，如同其进程已崩溃。请观察*剩余时间*列：归零时 etcd 会删除该键。</translation>
    </message>
    <message>
        <source>Select your service.</source>
        <translation>请选择你的服务。</translation>
    </message>
    <message>
        <source>The instance expired automatically, and clients no longer find it. The journal shows when.</source>
        <translation>实例已自动过期，客户端再也找不到它。事件日志记录了过期的时间。</translation>
    </message>
    <message>
        <source>For fault tolerance, etcd runs on several nodes, one of which is the leader. Press *Kill the leader* and watch the node table.</source>
        <translation>为了容错，etcd 运行在多个节点上，其中一个是 Leader。点击*终止 Leader*并观察节点表格。</translation>
    </message>
    <message>
        <source>Services register their addresses in etcd, and clients look them up. Select any instance.</source>
        <translation>服务将地址注册到 etcd，客户端从中查找。请选择任意实例。</translation>
    </message>
    <message>
        <source>A new leader was elected, and the services are still registered. The next step restarts the killed node.</source>
        <translation>已选出新的 Leader，服务仍保持注册。下一步会重启被终止的节点。</translation>
    </message>
    <message>
        <source>The host has stopped sending heartbeats. Its instances become late, and expire after 10 s.</source>
        <translation>该主机已停止发送心跳。其实例先出现心跳延迟，10 秒后过期。</translation>
    </message>
    <message>
        <source>Now an incident. This overview has one row per service, the worst first. Press *Kill a host*.</source>
        <translation>现在演练一次故障。概览中每个服务一行，最严重的在前。点击*终止一台主机*。</translation>
    </message>
    <message>
        <source>Several services are affected, but there is one cause. This line names the host, and the service that is down.</source>
        <translation>多个服务受到影响，但原因只有一个。这一行指出了该主机和不可用的服务。</translation>
    </message>
    <message>
        <source>Open *Problems* to see what needs attention.</source>
        <translation>打开*问题*，查看需要处理的事项。</translation>
    </message>
    <message>
        <source>Causes come first, and each finding says what to do.</source>
        <translation>原因排在最前，每项问题都附有处理建议。</translation>
    </message>
    <message>
        <source>Open *History* to see what happened, and when.</source>
        <translation>打开*历史*，查看何时发生了什么。</translation>
    </message>
    <message>
        <source>The dialog shows what will change before anything is written. Confirm it.</source>
        <translation>写入之前，对话框会显示将要更改的内容。请确认。</translation>
    </message>
    <message>
        <source>Press *Drain*. *Leave* would delete the key instead, and in Kratos and many other frameworks the instance would stay away until it restarts.</source>
        <translation>点击*摘流*。*注销实例*则会删除键；在 Kratos 等许多框架中，实例重启之前不会重新注册。</translation>
    </message>
    <message>
        <source>Suppose that a surviving instance of checkout misbehaves, and should get no traffic. Select it.</source>
        <translation>假设 checkout 的一个存活实例表现异常，不应再接收流量。请选择它。</translation>
    </message>
    <message>
        <source>The instance keeps running, but clients no longer call it. To drain a whole machine, select it under *Hosts*.</source>
        <translation>实例继续运行，但客户端不再调用它。要对整台机器摘流，请在*主机*中选择它。</translation>
    </message>
    <message>
        <source>Undo takes back the whole action, however many instances it changed. Confirm it.</source>
        <translation>无论更改了多少实例，撤销都会还原整个操作。请确认。</translation>
    </message>
    <message>
        <source>The instance is in traffic again, and the journal marks both changes as yours. The tour is complete: *Reset demo* brings the host back.</source>
        <translation>实例已恢复流量，事件日志将两次更改都标为本应用所做。导览结束：*重置演示*可恢复该主机。</translation>
    </message>
    <message>
        <source>The tree of services is hidden. Show it from the *View* menu, or go on without it.</source>
        <translation>服务树已隐藏。可从 *视图* 菜单中显示它，也可以直接继续。</translation>
    </message>
    <message>
        <source>The tree lists each registry, its namespaces and their services. Select a row, and the table shows what is in it.</source>
        <translation>服务树列出每个注册中心、其命名空间及其中的服务。选择一行，表格就会显示其中的内容。</translation>
    </message>
    <message>
        <source>The dialog shows what goes, and how many instances stay in traffic. Confirm it.</source>
        <translation>对话框显示将注销什么，以及还有多少实例继续接收流量。请确认。</translation>
    </message>
    <message>
        <source>“hello” is registered, and clients can find it. Now deregister it: press *Leave*.</source>
        <translation>“hello”已注册，客户端可以找到它。现在注销它：点击 *注销实例*。</translation>
    </message>
    <message>
        <source>The address is filled in. Name your service “hello” and press Enter. The preview on the right shows what will be written to etcd.</source>
        <translation>地址已填好。将服务命名为“hello”并按 Enter。右侧的预览显示将写入 etcd 的内容。</translation>
    </message>
    <message>
        <source>The key is deleted, so clients stop calling the instance at once.</source>
        <translation>键已删除，客户端会立即停止调用该实例。</translation>
    </message>
    <message>
        <source>“hello” is back, and this app sends its heartbeats. Now simulate a crash: press *Pause heartbeat*.</source>
        <translation>“hello”已恢复，本应用正在为它发送心跳。现在模拟一次崩溃：点击 *暂停心跳*。</translation>
    </message>
    <message>
        <source>Bring “hello” back: open the *Edit* menu, and undo the last change.</source>
        <translation>恢复“hello”：打开 *编辑* 菜单，撤销上次更改。</translation>
    </message>
    <message>
        <source>Now take that back: open the *Edit* menu, and undo the drain.</source>
        <translation>现在撤回这一步：打开 *编辑* 菜单，撤销摘流。</translation>
    </message>
    <message>
        <source>Incidents come first. Below them, each bar shows the instances of a service over time. It includes what happened while the window was closed.</source>
        <translation>故障列在最前。其下每个条形显示一个服务的实例数变化，也包括窗口关闭期间的事件。</translation>
    </message>
</context>
<context>
    <name>Transport</name>
    <message>
        <source>Host %1 not found</source>
        <translation>找不到主机 %1</translation>
    </message>
    <message>
        <source>cluster %1 instead of %2</source>
        <translation>集群为 %1，而不是 %2</translation>
    </message>
    <message>
        <source>the response exceeds %1 MiB</source>
        <translation>响应超过了 %1 MiB</translation>
    </message>
    <message>
        <source>no response within %1 ms</source>
        <translation>%1 毫秒内无响应</translation>
    </message>
    <message>
        <source>No etcd endpoint is known.</source>
        <translation>没有已知的 etcd 端点。</translation>
    </message>
    <message>
        <source>no response within %1 s</source>
        <translation>%1 秒内无响应</translation>
    </message>
    <message>
        <source>%1; also failed: %2</source>
        <translation>%1；同样失败的还有：%2</translation>
    </message>
    <message>
        <source>this program was built without gRPC</source>
        <translation>本程序构建时未包含 gRPC</translation>
    </message>
    <message>
        <source>invalid HTTP response</source>
        <translation>HTTP 响应无效</translation>
    </message>
    <message>
        <source>the server may require https:// before the host, or serve gRPC only</source>
        <translation>服务器可能要求在主机前写上 https://，或只提供 gRPC</translation>
    </message>
    <message>
        <source>Connection closed</source>
        <translation>连接已关闭</translation>
    </message>
    <message>
        <source>the response was truncated</source>
        <translation>响应被截断</translation>
    </message>
    <message>
        <source>the proxy opened no connection: %1</source>
        <translation>代理未建立连接：%1</translation>
    </message>
    <message>
        <source>the server may require https:// before the host, or serve gRPC only: %1</source>
        <translation>服务器可能要求在主机前写上 https://，或只提供 gRPC：%1</translation>
    </message>
    <message>
        <source>the server may be using plain http: %1</source>
        <translation>服务器可能使用的是明文 http：%1</translation>
    </message>
    <message>
        <source>the node closed the connection; it may require a different client certificate: %1</source>
        <translation>节点关闭了连接；它可能需要其他客户端证书：%1</translation>
    </message>
    <message>
        <source>the server does not provide etcd&apos;s gRPC API</source>
        <translation>服务器不提供 etcd 的 gRPC API</translation>
    </message>
    <message>
        <source>timed out</source>
        <translation>超时</translation>
    </message>
    <message>
        <source>the program can&apos;t be started: %1</source>
        <translation>无法启动程序：%1</translation>
    </message>
    <message>
        <source>the login was not completed in time</source>
        <translation>未能及时完成登录</translation>
    </message>
    <message>
        <source>local port %1 is in use</source>
        <translation>本地端口 %1 已被占用</translation>
    </message>
    <message>
        <source>%1; deadline= sets the limit of %2 s</source>
        <translation>%1；%2 秒的时限由 deadline= 设置</translation>
    </message>
    <message>
        <source>no response in time</source>
        <translation>未及时响应</translation>
    </message>
    <message>
        <source>the pod does not respond</source>
        <translation>Pod 无响应</translation>
    </message>
    <message>
        <source>not ready within %1 s</source>
        <translation>%1 秒内未就绪</translation>
    </message>
    <message>
        <source>the pod refuses connections for port %1</source>
        <translation>Pod 拒绝端口 %1 的连接</translation>
    </message>
    <message>
        <source>the service has no running pod</source>
        <translation>该 Service 没有运行中的 Pod</translation>
    </message>
    <message>
        <source>the port-forward leads to only one member</source>
        <translation>端口转发只能到达一个成员</translation>
    </message>
    <message>
        <source>exit status %1</source>
        <translation>退出状态 %1</translation>
    </message>
    <message>
        <source>the server is not etcd</source>
        <translation>该服务器不是 etcd</translation>
    </message>
    <message>
        <source>the connection to the pod was lost</source>
        <translation>与 Pod 的连接已断开</translation>
    </message>
</context>
</TS>
