package io.gossip.swim.join;

import java.net.InetSocketAddress;

/** A process that a source of seeds names, and the address at which it has run. */
public record ListedProcess(long handle, InetSocketAddress address) {}
