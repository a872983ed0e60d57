package io.gossip.revocation;

import io.gossip.setting.Setting;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The revocations of a node, in a form that can be stored.
 *
 * @param signed what the authority has signed
 * @param answer the last answer of this node's own source
 * @param askedAt when the source was asked for it; {@code null} if it has never answered
 */
public record StoredRevocations(
    List<Setting> signed, List<Revocation> answer, @Nullable Instant askedAt) {}
