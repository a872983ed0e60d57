package io.gossip.netty;

import io.netty.channel.EventLoop;

/** What one run of a node does its input and output with, apart from its sockets. */
record RunIo(
    Transport transport,
    EventLoop loop,
    EngineFaults faults,
    SeedResolver resolver,
    StreamLimits limits) {}
