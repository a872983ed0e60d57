package io.gossip.wire;

/** A message of an add-on. The engine passes it to the extension that handles it. */
public sealed interface AddOnMessage extends Message
    permits TableMessage,
        NumberList,
        LeaseEntry,
        LeaseSums,
        LeaseRenewals,
        StatusRequest,
        StatusAnswer {}
