/** What all protocols of the engine work with: alarms, requests, streams and the outbox. */
@NullMarked
package io.gossip.swim.kernel;

import org.jspecify.annotations.NullMarked;
