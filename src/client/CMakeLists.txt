etcd_registry_library(client
    ALIAS Client
    PRECOMPILED core
    SPLIT_AT etcd layout
    LIBRARIES Qt6::Core Qt6::Network
    SOURCES
        base/address.cpp base/address.h
        base/audience.cpp base/audience.h
        base/bootclock.h
        base/connectionoptions.cpp base/connectionoptions.h
        base/connectionstring.cpp base/connectionstring.h
        base/continuation.cpp base/continuation.h
        base/credentials.cpp base/credentials.h
        base/duration.cpp base/duration.h
        base/error.cpp base/error.h
        base/errordetails.h
        base/exithook.cpp base/exithook.h
        base/failurereason.h
        base/json.cpp base/json.h
        base/jsonedit.cpp base/jsonedit.h
        base/jsonparser.h
        base/jsonpath.cpp base/jsonpath.h
        base/jsonreader.h
        base/keyvalues.h
        base/kubernetesvalue.h
        base/localaddress.cpp base/localaddress.h
        base/log.cpp base/log.h
        base/pacing.cpp base/pacing.h
        base/parallel.h
        base/pastedconnection.cpp base/pastedconnection.h
        base/pastedsettings.cpp base/pastedsettings.h
        base/percent.h
        base/perthread.h
        base/plaintext.cpp base/plaintext.h
        base/published.h
        base/secrets.cpp base/secrets.h
        base/typedtext.cpp base/typedtext.h
        base/readonlyspelling.cpp base/readonlyspelling.h
        base/ready.h
        base/result.h
        base/sentence.h
        base/databasefile.cpp base/databasefile.h
        base/userfile.cpp base/userfile.h
        base/version.cpp base/version.h
        base/waiters.h
        base/workers.h
        http/addresses.cpp http/addresses.h
        http/answerjudge.cpp http/answerjudge.h
        http/attempt.cpp http/attempt.h
        http/brokenconnection.cpp http/brokenconnection.h
        http/channels.cpp http/channels.h
        http/credentialgate.cpp http/credentialgate.h
        http/crypto.cpp http/crypto.h
        http/dialedsocket.h
        http/dialer.cpp http/dialer.h
        http/endpointpool.cpp http/endpointpool.h
        http/exchange.h
        http/failures.cpp http/failures.h
        http/grpc.cpp http/grpc.h
        http/grpcnodes.h
        http/hedging.cpp http/hedging.h
        http/http.h
        http/http1exchange.cpp http/http1exchange.h
        http/http1request.cpp http/http1request.h
        http/http1response.cpp http/http1response.h
        http/identitycheck.cpp http/identitycheck.h
        http/idlesockets.cpp http/idlesockets.h
        http/linesplitter.cpp http/linesplitter.h
        http/managerpool.cpp http/managerpool.h
        http/nodepings.cpp http/nodepings.h
        http/passwordguard.cpp http/passwordguard.h
        http/operation.h
        http/pem.cpp http/pem.h
        http/probingexchange.cpp http/probingexchange.h
        http/replyexchange.cpp http/replyexchange.h
        http/route.cpp http/route.h
        http/sshtunnel.cpp http/portforward.cpp
        http/tunnel.cpp http/tunnel.h
        http/tunnelprocess.cpp http/tunnelprocess.h
        http/stream.cpp http/stream.h
        http/timeouts.cpp http/timeouts.h
        http/tlsfiles.cpp http/tlsfiles.h
        http/transport.cpp http/transport.h
        http/transportattempts.cpp
        http/transportoutcomes.cpp
        etcd/answer.cpp etcd/answer.h
        etcd/apiv3.h
        etcd/beatpolicy.h
        etcd/callsv3.cpp etcd/callsv3.h
        etcd/tokencheck.cpp etcd/tokencheck.h
        etcd/entriesv3.cpp etcd/entriesv3.h
        etcd/etcderror.cpp etcd/etcderror.h
        etcd/gatewayjson.cpp etcd/gatewayjson.h
        etcd/keyranges.cpp etcd/keyranges.h etcd/keyscale.cpp etcd/keyscale.h
        etcd/keysapi.cpp etcd/keysapi.h
        etcd/leadersv2.cpp etcd/leadersv2.h
        etcd/leaseid.cpp etcd/leaseid.h
        etcd/leaserenewal.cpp etcd/leaserenewal.h
        etcd/listingv3.cpp etcd/listingv3.h
        etcd/message.cpp etcd/message.h
        etcd/pagecursor.cpp etcd/pagecursor.h
        etcd/pagereader.h
        etcd/protobuf.cpp etcd/protobuf.h
        etcd/rangesv3.cpp etcd/rangesv3.h
        etcd/readonlystore.cpp etcd/readonlystore.h
        etcd/resend.h
        etcd/store.h
        etcd/storev2.cpp etcd/storev2.h
        etcd/storev3.cpp etcd/storev3.h
        etcd/swap.h etcd/swapv3.cpp
        etcd/values.h
        etcd/watch.cpp etcd/watch.h
        etcd/watchv2.cpp etcd/watchv2.h
        etcd/watchv3.cpp etcd/watchv3.h
        etcd/whenthere.h
        etcd/writesv2.cpp etcd/writesv2.h
        etcd/writesv3.cpp etcd/writesv3.h
        layout/instance.h
        layout/addresschange.cpp layout/addresschange.h
        layout/addresscopies.cpp layout/addresscopies.h
        layout/addresssearch.cpp layout/addresssearch.h
        layout/allowlist.cpp layout/allowlist.h
        layout/claims.cpp layout/claims.h
        layout/contradiction.cpp layout/contradiction.h
        layout/decodedpages.cpp layout/decodedpages.h
        layout/describedlayout.cpp layout/describedlayout.h
        layout/documentfields.cpp layout/documentfields.h
        layout/editrules.cpp layout/editrules.h
        layout/entryreader.cpp layout/entryreader.h
        layout/failuremark.cpp layout/failuremark.h
        layout/fieldtype.cpp layout/fieldtype.h
        layout/inference.cpp layout/inference.h
        layout/inferredlayout.cpp layout/inferredlayout.h
        layout/keypattern.cpp layout/keypattern.h
        layout/keyroles.cpp layout/keyroles.h
        layout/layout.cpp layout/layout.h
        layout/layoutdescription.cpp layout/layoutdescription.h
        layout/layouts.cpp layout/layouts.h
        layout/lockkeys.cpp layout/lockkeys.h
        layout/nativelayout.cpp layout/nativelayout.h
        layout/ownids.cpp layout/ownids.h
        layout/packedinstance.cpp layout/packedinstance.h
        layout/processidentity.cpp layout/processidentity.h
        layout/registryid.cpp layout/registryid.h
        layout/roots.cpp layout/roots.h
        layout/savedlayout.cpp layout/savedlayout.h
        layout/semantics.cpp layout/semantics.h
        layout/service.h
        layout/serviceaddress.cpp layout/serviceaddress.h
        layout/servicenames.cpp layout/servicenames.h
        layout/siblingkeys.cpp layout/siblingkeys.h
        layout/instanceorder.h
        layout/snapshot.h
        layout/succession.cpp layout/succession.h
        layout/titledlayout.cpp layout/titledlayout.h
        layout/trafficrules.cpp layout/trafficrules.h
        layout/usability.cpp layout/usability.h
        layout/valuerules.cpp layout/valuerules.h
        layout/weightedchoice.cpp layout/weightedchoice.h
        cluster/candidates.cpp cluster/candidates.h
        cluster/cluster.h
        cluster/clusterchoice.cpp cluster/clusterchoice.h
        cluster/connection.cpp cluster/connection.h
        cluster/deniedkeys.cpp cluster/deniedkeys.h
        cluster/detection.cpp cluster/detection.h
        cluster/detectionv2.cpp cluster/detectionv2.h
        cluster/detectionv3.cpp cluster/detectionv3.h
        cluster/discovery.cpp cluster/discovery.h
        cluster/elsewhere.cpp cluster/elsewhere.h
        cluster/foundregistry.cpp cluster/foundregistry.h
        cluster/keycounts.cpp cluster/keycounts.h
        cluster/keyscope.cpp cluster/keyscope.h
        cluster/keysurvey.cpp cluster/keysurvey.h
        cluster/memberrows.cpp cluster/memberrows.h
        cluster/members.cpp cluster/members.h
        cluster/node.h
        cluster/nodetexts.cpp cluster/nodetexts.h
        cluster/nodeanswers.cpp cluster/nodeanswers.h
        cluster/nodelimits.cpp cluster/nodelimits.h
        cluster/nodeprobe.cpp cluster/nodeprobe.h
        cluster/nodes.cpp cluster/nodes.h
        cluster/ownkeys.cpp cluster/ownkeys.h
        cluster/pastbudget.cpp cluster/pastbudget.h
        cluster/pastdetection.cpp cluster/pastdetection.h
        cluster/portchoice.cpp cluster/portchoice.h
        cluster/storechoice.cpp cluster/storechoice.h
        cluster/raftstatus.cpp cluster/raftstatus.h
        cluster/servicescan.cpp cluster/servicescan.h
        cluster/sharedconnection.cpp cluster/sharedconnection.h
        cluster/sparefailover.cpp cluster/sparefailover.h
        cluster/spares.cpp cluster/spares.h
        cluster/statusqueries.cpp cluster/statusqueries.h
        cluster/v2availability.cpp cluster/v2availability.h
        cluster/valuesampler.cpp cluster/valuesampler.h
        holding/failurereport.cpp holding/failurereport.h
        holding/formerowners.cpp holding/formerowners.h
        holding/handover.cpp holding/handover.h
        holding/heartbeat.cpp holding/heartbeat.h
        holding/heartbeatlease.cpp holding/heartbeatlease.h
        holding/heartbeats.cpp holding/heartbeats.h
        holding/heldtable.cpp holding/heldtable.h
        holding/holding.cpp holding/holding.h
        holding/joining.cpp holding/joining.h
        holding/keepalive.cpp holding/keepalive.h
        holding/keywrites.h
        holding/lastlease.cpp holding/lastlease.h
        holding/latewrites.cpp holding/latewrites.h
        holding/leaving.cpp holding/leaving.h
        holding/pacer.cpp holding/pacer.h
        holding/pausing.cpp holding/pausing.h
        holding/registration.h
        holding/registrationstate.cpp holding/registrationstate.h
        holding/registrationtexts.cpp holding/registrationtexts.h
        keys/keyspace.cpp keys/keyspace.h
        keys/keyspacev2.cpp keys/keyspacev2.h
        keys/keyspacev3.cpp keys/keyspacev3.h
        keys/leasesv3.cpp
        keys/pagerv3.cpp keys/pagerv3.h
        live/backofftimer.h
        live/beattimes.cpp live/beattimes.h
        live/changekinds.h
        live/firstlisting.cpp live/firstlisting.h
        live/follower.cpp live/follower.h
        live/instanceindex.cpp live/instanceindex.h
        live/leasechecker.cpp live/leasechecker.h
        live/leaseschedule.cpp live/leaseschedule.h
        live/leasesource.cpp live/leasesource.h
        live/lister.cpp live/lister.h
        live/livecluster.cpp live/livecluster.h
        live/livedetection.cpp live/livedetection.h
        live/liveinstance.cpp live/liveinstance.h
        live/liveregistry.cpp live/liveregistry.h
        live/livereport.cpp live/livereport.h
        live/freshness.h
        live/livestatus.cpp live/livestatus.h
        live/livesync.cpp live/livesync.h
        live/livetable.cpp live/livetable.h
        live/loadprogress.h
        live/lostevents.cpp live/lostevents.h
        live/observation.h
        live/packedliveinstance.h
        live/pulse.cpp live/pulse.h
        live/querybudget.cpp live/querybudget.h
        live/renewals.cpp live/renewals.h
        live/replay.cpp live/replay.h
        live/replaylane.cpp live/replaylane.h
        live/storecheck.cpp live/storecheck.h
        resolving/layouthint.cpp resolving/layouthint.h
        resolving/prefixwatch.cpp resolving/prefixwatch.h
        resolving/resolverconnection.cpp resolving/resolverconnection.h
        resolving/servicewatch.cpp resolving/servicewatch.h
        resolving/watchrouter.cpp resolving/watchrouter.h
        debugoutput.cpp
        leaveonquit.cpp
        registry.cpp registry.h
        registryaccess.h registryreplace.cpp
        registrywrite.cpp registrywrite.h
        resolver.cpp resolver.h
)
target_include_directories(etcd-registry-client PUBLIC $<BUILD_INTERFACE:${CMAKE_CURRENT_SOURCE_DIR}>)
set_source_files_properties(base/version.cpp PROPERTIES
    COMPILE_DEFINITIONS ETCD_REGISTRY_VERSION="${PROJECT_VERSION}" SKIP_PRECOMPILE_HEADERS ON)

etcd_registry_platform_sources(etcd-registry-client
    platform/files platform/helperprocess platform/network platform/shell
    platform/terminationsignals)
if(WIN32)
    etcd_registry_windows_sources(etcd-registry-client platform/job_win.cpp platform/job_win.h)
    target_link_libraries(etcd-registry-client PRIVATE ws2_32)
    etcd_registry_windows_sources(etcd-registry-client platform/threadexit_win.cpp)
    # It needs libstdc++'s __cxa_thread_atexit. Qt links a window with libmingw32, which has another.
    target_link_options(etcd-registry-client INTERFACE
        LINKER:--undefined=etcdRegistryOrderThreadExit,--undefined=__cxa_thread_atexit,-lstdc++)
endif()

qt_add_resources(layouts ${PROJECT_SOURCE_DIR}/resources/layouts/layouts.qrc)
target_sources(etcd-registry-client PRIVATE ${layouts})

# gRPC to etcd's v3 API goes over libnghttp2; without it the JSON gateway has to do.
if(ETCD_REGISTRY_GRPC)
    find_path(NGHTTP2_INCLUDE_DIR nghttp2/nghttp2.h)
    find_library(NGHTTP2_LIBRARY nghttp2)
    if(NOT NGHTTP2_INCLUDE_DIR OR NOT NGHTTP2_LIBRARY)
        message(FATAL_ERROR "libnghttp2 is missing: install it (libnghttp2-dev), or build without "
            "gRPC, with -DETCD_REGISTRY_GRPC=OFF")
    endif()
    target_sources(etcd-registry-client PRIVATE
        http/grpcnodes.cpp
        http/http2connection.cpp http/http2connection.h
        http/http2exchange.cpp http/http2exchange.h
    )
    target_include_directories(etcd-registry-client PRIVATE ${NGHTTP2_INCLUDE_DIR})
    target_link_libraries(etcd-registry-client PRIVATE nghttp2)
    cmake_path(GET NGHTTP2_LIBRARY PARENT_PATH folder)
    if(NOT folder IN_LIST CMAKE_CXX_IMPLICIT_LINK_DIRECTORIES)
        target_link_directories(etcd-registry-client INTERFACE ${folder})
    endif()
else()
    target_sources(etcd-registry-client PRIVATE http/grpcnodes_none.cpp)
    set_source_files_properties(base/connectionoptions.cpp PROPERTIES
        COMPILE_DEFINITIONS ETCD_REGISTRY_WITHOUT_GRPC)
endif()
# CMake does not notice by itself that moc has to go through other headers than before
if(NOT "${ETCD_REGISTRY_GRPC}" STREQUAL "${ETCD_REGISTRY_GRPC_BEFORE}")
    file(REMOVE ${CMAKE_CURRENT_BINARY_DIR}/etcd-registry-client_autogen/timestamp)
    set(ETCD_REGISTRY_GRPC_BEFORE ${ETCD_REGISTRY_GRPC} CACHE INTERNAL "")
endif()
