package io.gossip.samples.quickstart;

import io.gossip.spring.message.ClusterMessage;
import java.math.BigDecimal;

/** The message by which pricing tells every shop of a new price. */
@ClusterMessage("price-changed")
public record PriceChanged(String item, BigDecimal price) {}
