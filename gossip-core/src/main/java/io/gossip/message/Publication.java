package io.gossip.message;

import java.util.concurrent.CompletionStage;

/**
 * The receipt for a published message.
 *
 * @param members the other active members that listen and can receive it
 * @param held completes when two of these members have the message, or all if there are fewer; from
 *     then on it survives a crash of this process. Fails if that is not known within 60 seconds, or
 *     before the node stops
 */
public record Publication(int members, CompletionStage<Void> held) {}
