package io.gossip.samples.chaos;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/**
 * The result of one run. Times are in seconds after the fault; NaN if there is none.
 *
 * @param calls number of calls that were due after the fault
 * @param failed number of calls that failed after the fault
 * @param why the kinds of failure, with the number of each
 * @param lastFailure when the last failed call was due
 * @param out when the instance with the fault was out of each customer's rotation
 * @param firstUse longest time from an instance's readiness until the first later call that it
 *     answered was due
 * @param share percentage of the calls after the fault that the instance with the fault answered
 * @param median median latency of successful calls, in milliseconds
 * @param p99 99th percentile of this latency
 */
record Outcome(
    int calls,
    int failed,
    Map<String, Integer> why,
    double lastFailure,
    double out,
    double firstUse,
    double share,
    double median,
    double p99) {

  /** Calculates the result from the calls of a run. */
  static Outcome of(CallLog callLog, int customers, Fault fault, String target, long faultTime) {
    Map<String, Integer> why = new TreeMap<>();
    double lastFailure = Double.NaN;
    int calls = 0;
    int failed = 0;
    for (CallLog.Call call : callLog.calls()) {
      calls += call.due() >= faultTime ? 1 : 0;
      if (call.failed() && call.due() + call.took() >= faultTime) {
        failed++;
        why.merge(call.failure(), 1, Integer::sum);
        double at = seconds(call.due() - faultTime);
        lastFailure = Double.isNaN(lastFailure) ? at : Math.max(lastFailure, at);
      }
    }
    long[] latencies =
        callLog.calls().stream()
            .filter(call -> !call.failed() && call.due() >= faultTime)
            .mapToLong(CallLog.Call::took)
            .sorted()
            .toArray();
    long answeredByTarget =
        callLog.calls().stream()
            .filter(call -> call.due() >= faultTime && call.instance().equals(target))
            .count();
    return new Outcome(
        calls,
        failed,
        why,
        lastFailure,
        fault == Fault.ROLLING ? Double.NaN : out(callLog, customers, target, faultTime),
        firstUse(callLog, faultTime),
        100.0 * answeredByTarget / calls,
        percentile(latencies, 0.5),
        percentile(latencies, 0.99));
  }

  private static double out(CallLog callLog, int customers, String target, long faultTime) {
    double slowest = 0;
    for (int customer = 0; customer < customers; customer++) {
      double first = Double.NaN;
      for (CallLog.Rotation rotation : callLog.rotations()) {
        if (rotation.customer() == customer
            && rotation.at() >= faultTime
            && Double.isNaN(first)
            && !rotation.instances().contains(target)) {
          first = seconds(rotation.at() - faultTime);
        }
      }
      slowest = Double.isNaN(first) || first > slowest ? first : slowest;
      if (Double.isNaN(slowest)) {
        return Double.NaN;
      }
    }
    return slowest;
  }

  private static double firstUse(CallLog callLog, long faultTime) {
    double slowest = Double.NaN;
    List<CallLog.Call> calls = callLog.calls();
    for (CallLog.Ready ready : callLog.ready()) {
      if (ready.at() < faultTime) {
        continue;
      }
      double first =
          calls.stream()
              .filter(call -> call.instance().equals(ready.instance()) && call.due() >= ready.at())
              .mapToDouble(call -> seconds(call.due() - ready.at()))
              .min()
              .orElse(Double.POSITIVE_INFINITY);
      slowest = Double.isNaN(slowest) ? first : Math.max(slowest, first);
    }
    return slowest;
  }

  private static double seconds(long micros) {
    return micros / 1e6;
  }

  private static double percentile(long[] sorted, double share) {
    return sorted.length == 0 ? Double.NaN : sorted[(int) (share * (sorted.length - 1))] / 1e3;
  }

  /** Returns the median of a value over several runs. NaN counts as the largest value. */
  static double median(List<Outcome> outcomes, ToDoubleFunction<Outcome> figure) {
    double[] sorted = outcomes.stream().mapToDouble(figure).toArray();
    Arrays.sort(sorted);
    return sorted[sorted.length / 2];
  }
}
