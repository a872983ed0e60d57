package io.gossip.spring.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SplitTest {

  /** The group r is that of the versions without a share. */
  @ParameterizedTest(name = "{0} with {1} gives {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2=10      | r=WORKS 2=WORKS          | r=900 2=100
          2=1       | r=WORKS 2=WORKS          | r=990 2=10
          2=100     | r=WORKS 2=WORKS          | 2=1000
          2=0       | r=WORKS 2=WORKS          | r=1000
          2=10 3=30 | r=WORKS 2=WORKS 3=WORKS  | r=600 2=100 3=300
          2=10 3=30 | 2=WORKS 3=WORKS          | 2=250 3=750
          2=10 3=30 | r=WORKS 2=GONE 3=WORKS   | r=700 3=300
          2=100     | r=WORKS                  | r=1000
          2=100     | r=WORKS 2=DOUBTFUL       | r=1000
          2=10      | r=GONE 2=WORKS           | 2=1000
          2=10      | r=DOUBTFUL 2=DOUBTFUL    | r=900 2=100
          2=10      | r=GONE 2=GONE            | r=900 2=100
          2=0       | r=DOUBTFUL 2=WORKS       | r=1000
          2=0       | r=GONE 2=WORKS           | 2=1000
          2=0 3=0   | 2=WORKS 3=WORKS          | 2=500 3=500
          """)
  void eachGroupGetsItsPartOfAThousandCalls(String shares, String groups, String expected) {
    Map<String, Split.Fitness> fitness = read(groups, Split.Fitness::valueOf);
    Map<String, String> names = new TreeMap<>();
    fitness.keySet().forEach(name -> names.put(name, name));
    Split<String> split =
        new Split<>(new Shares(read(shares, Integer::valueOf)), names, fitness::get);
    Split.Turn turn = new Split.Turn();

    Map<String, Integer> calls = new TreeMap<>();
    for (int i = 0; i < 1000; i++) {
      calls.merge(split.next(turn), 1, Integer::sum);
    }

    Map<String, Integer> wanted = read(expected, Integer::valueOf);
    assertThat(calls).containsOnlyKeys(wanted.keySet());
    wanted.forEach((name, count) -> assertThat(calls.get(name)).isBetween(count - 5, count + 5));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 4, 5, 10})
  void eachRequestOfAFixedSequenceMeetsTheCanary(int length) {
    Split<String> split =
        new Split<>(
            new Shares(Map.of("2", 10)),
            Map.of("2", "canary", Shares.REST, "stable"),
            any -> Split.Fitness.WORKS);
    Split.Turn turn = new Split.Turn();
    int[] ofCanary = new int[length];

    for (int i = 0; i < 1000 * length; i++) {
      ofCanary[i % length] += split.next(turn).equals("canary") ? 1 : 0;
    }

    assertThat(Arrays.stream(ofCanary)).allMatch(count -> Math.abs(count - 100) <= 10);
  }

  private static <T> Map<String, T> read(String text, Function<String, T> value) {
    return Stream.of(text.split(" "))
        .map(each -> each.split("=", 2))
        .collect(
            Collectors.toMap(
                each -> each[0].equals("r") ? Shares.REST : each[0], each -> value.apply(each[1])));
  }
}
