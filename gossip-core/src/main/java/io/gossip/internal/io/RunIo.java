package io.gossip.internal.io;

import io.gossip.internal.address.SeedResolver;
import io.netty.channel.EventLoop;

/** What one run of a node does its input and output with, apart from its sockets. */
public record RunIo(
    Transport transport,
    EventLoop loop,
    EngineFaults faults,
    SeedResolver resolver,
    StreamLimits limits) {}
