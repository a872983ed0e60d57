package io.gossip.spring.number;

import io.gossip.number.MemberNumber;
import io.gossip.number.NumberSummary;
import io.gossip.spring.service.ServiceRecord;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;

/**
 * The numbers of a cluster, as the endpoint {@code gossipnumbers} returns them.
 *
 * @param numbers the requested numbers, those of this application first
 * @param omitted names beyond the limit of one answer
 * @param own how the numbers of this application are read
 */
public record GossipNumbersDescriptor(List<Summary> numbers, int omitted, List<NumberStatus> own)
    implements OperationResponseBody {

  /**
   * One number of many members. Without any value, the figures are {@code null}.
   *
   * @param count members with a recent value
   * @param members members that have the number
   * @param top the highest values
   */
  public record Summary(
      String name,
      int count,
      int members,
      @Nullable Double sum,
      @Nullable Double average,
      @Nullable Double min,
      @Nullable Double max,
      @Nullable Long oldestMillis,
      List<Value> top) {

    static Summary of(String name, NumberSummary all, int top) {
      if (all.count() == 0) {
        return new Summary(name, 0, all.members(), null, null, null, null, null, List.of());
      }
      return new Summary(
          name,
          all.count(),
          all.members(),
          all.sum(),
          all.average(),
          all.min(),
          all.max(),
          all.oldest().toMillis(),
          all.top(top).stream().map(Value::of).toList());
    }
  }

  /** The value of one member. */
  public record Value(String member, @Nullable String service, double value, long ageMillis) {

    static Value of(MemberNumber number) {
      return new Value(
          number.member().id().value(),
          ServiceRecord.serviceId(number.member()),
          number.value(),
          number.age().toMillis());
    }
  }
}
