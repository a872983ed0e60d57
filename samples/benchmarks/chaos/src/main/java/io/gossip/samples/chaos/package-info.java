/**
 * Breaks instances of the quickstart under load, and shows what their callers notice. {@code Chaos}
 * starts {@code InventoryInstance} and {@code Caller} processes, causes each {@code Fault}, and
 * evaluates what the customers report.
 */
@NullMarked
package io.gossip.samples.chaos;

import org.jspecify.annotations.NullMarked;
