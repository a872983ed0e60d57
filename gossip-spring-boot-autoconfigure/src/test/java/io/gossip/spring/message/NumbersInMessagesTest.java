package io.gossip.spring.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.Date;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

class NumbersInMessagesTest {

  enum Status {
    NEW,
    PAID
  }

  enum Code {
    LOW(10),
    HIGH(20);

    @JsonValue final int number;

    Code(int number) {
      this.number = number;
    }
  }

  enum Legacy {
    NEW,
    PAID;

    @JsonCreator
    static Legacy of(String text) {
      return text.equals("2") ? PAID : valueOf(text);
    }
  }

  record Plain(
      Instant instant,
      Duration duration,
      LocalDate date,
      LocalDateTime dateTime,
      LocalTime time,
      OffsetDateTime offset,
      Period period,
      Year year,
      Month month,
      YearMonth yearMonth,
      DayOfWeek day,
      Date old,
      Status status,
      boolean flag,
      Boolean boxed,
      List<Instant> list,
      Map<String, Status> map,
      Code code,
      Legacy legacy,
      String text) {}

  record Declared(
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Instant instant,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER_INT, pattern = "MILLIS") Duration duration,
      @JsonFormat(pattern = "yyyyMMdd") LocalDate date,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) Status status,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) boolean flag,
      @JsonFormat(shape = JsonFormat.Shape.NUMBER) List<Instant> list) {}

  private static final Instant NOON = Instant.parse("2027-01-04T12:00:00Z");

  private final MessageJson json = new MessageJson();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'instant':1799064000000",
        "'instant':'1799064000000'",
        "'instant':1.5",
        "'duration':1500",
        "'date':20000",
        "'offset':1799064000000",
        "'old':1799064000",
        "'status':1",
        "'status':'1'",
        "'day':1",
        "'flag':1",
        "'boxed':0",
        "'list':[1799064000000]",
        "'map':{'a':1}",
        "'code':1"
      })
  void numberIsNotReadAsATimeAnEnumOrABoolean(String field) {
    assertThatThrownBy(() -> read(field)).isInstanceOf(JacksonException.class);
  }

  @Test
  @SuppressWarnings("JavaUtilDate") // applications have such components
  void eachTypeArrivesInTheFormThatItsRecordDeclares() {
    OffsetDateTime noon = NOON.atOffset(ZoneOffset.UTC);
    LocalDate date = noon.toLocalDate();
    for (Object message :
        List.of(
            new Plain(
                NOON,
                Duration.ofMillis(1_500),
                date,
                noon.toLocalDateTime(),
                LocalTime.NOON,
                noon,
                Period.ofDays(1),
                Year.of(2027),
                Month.MARCH,
                YearMonth.of(2027, 1),
                DayOfWeek.MONDAY,
                Date.from(NOON),
                Status.PAID,
                true,
                false,
                List.of(NOON),
                Map.of("a", Status.NEW),
                Code.HIGH,
                Legacy.NEW,
                "1"),
            new Declared(NOON, Duration.ofMillis(1_500), date, Status.PAID, true, List.of(NOON)))) {
      assertThat(json.read(json.write(message), message.getClass())).isEqualTo(message);
    }
  }

  @Test
  void numberStaysReadableWhereItKeepsItsMeaning() {
    assertThat(read("'text':7,'year':2027,'legacy':2,'boxed':null"))
        .returns("7", Plain::text)
        .returns(Year.of(2027), Plain::year)
        .returns(Legacy.PAID, Plain::legacy)
        .returns(false, Plain::flag)
        .returns(null, Plain::boxed);
  }

  private Plain read(String fields) {
    return (Plain) json.read(("{" + fields + "}").replace('\'', '"').getBytes(UTF_8), Plain.class);
  }
}
