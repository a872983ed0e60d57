package io.gossip.spring.fleet.dns;

import static io.gossip.spring.fleet.dns.ServedView.instance;
import static org.assertj.core.api.Assertions.assertThat;

import io.gossip.membership.Member;
import io.gossip.membership.MemberStatus;
import io.gossip.membership.Membership;
import io.gossip.registry.Lease;
import io.gossip.spring.service.FixedLease;
import io.gossip.spring.service.Members;
import io.gossip.swim.SwimReport.Phase;
import io.netty.handler.codec.dns.DefaultDnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers as BIND's {@code dig} reads them. */
class DnsAnswersTest {

  private static final String BOOKS = "books.gossip.internal";
  private static final Member ONE = instance("Books", "10.0.0.1", 81);
  private static final Member TWO = instance("Books", "10.0.0.2", 82);

  @AutoClose private final ServedView served = new ServedView();

  @Test
  void outsideInstancesThatAreUpStandBesideTheMembers() {
    served.leases = List.of(FixedLease.of("books", 90, "UP"), FixedLease.of("books", 91, "DOWN"));
    served.join(ONE);
    assertThat(dig("+short SRV " + BOOKS).lines())
        .containsExactly(
            "1 256 81 ip-10-0-0-1-81.gossip.internal.", "1 256 90 ip-10-0-0-1-90.gossip.internal.");
  }

  @Test
  void oneWhoseHostNameDoesNotResolveHasTheAddressThatItHasRegistered() {
    Lease usual = FixedLease.of("books", 90, "UP");
    Map<String, String> fields = new HashMap<>(usual.fields());
    fields.putAll(Map.of("hostName", "container", "ipAddr", "10.0.0.7"));
    served.leases = List.of(new FixedLease(usual.key(), fields, Map.of(), usual.duration(), 1));
    served.join(instance("mail", "10.0.0.3", 83));
    HostAddresses none =
        new HostAddresses(
            name -> {
              throw new UnknownHostException(name);
            },
            Runnable::run);
    ServiceDomain domain = new ServiceDomain("gossip.internal.", served.listed, none, () -> false);

    Answer answer = domain.answer(new DefaultDnsQuestion(BOOKS, DnsRecordType.SRV), 0);

    assertThat(answer.additional())
        .extracting(DnsRecord::name)
        .containsExactly("ip-10-0-0-7-90.gossip.internal.");
  }

  @Test
  void onlyInstanceOfAServiceStaysDuringItsRefresh() {
    served.leases = List.of(FixedLease.of("books", 90, "UP"));
    Member other = instance("mail", "10.0.0.3", 83);
    served.join(other);
    served.listed.followRegistrations();

    served.leases = List.of();

    assertThat(dig("+short A " + BOOKS).lines()).containsExactly("10.0.0.1");
    served.join(other);
    assertThat(dig("A " + BOOKS)).contains("NXDOMAIN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"+notcp", "+tcp", "+noedns"})
  void eachTypeHasOnlyItsOwnRecordsAndEachAddressOnce(String option) {
    served.join(
        ONE,
        instance("books", "10.0.0.1", 82),
        Members.with(instance("books", "fd00::1", 83), "service.weight", "3"));
    assertThat(dig(option + " +noall +answer bOOks.gossip.INTERNAL A"))
        .isEqualTo("bOOks.gossip.INTERNAL. 1 IN A 10.0.0.1");
    assertThat(dig(option + " +short AAAA " + BOOKS)).isEqualTo("fd00::1");
    assertThat(dig(option + " +short SRV " + BOOKS).lines())
        .containsExactly(
            "1 256 81 ip-10-0-0-1-81.gossip.internal.",
            "1 256 82 ip-10-0-0-1-82.gossip.internal.",
            "1 768 83 ip-fd00--1-83.gossip.internal.");
    assertThat(dig(option + " SRV " + BOOKS))
        .contains("flags: qr aa rd;", "ip-fd00--1-83.gossip.internal. 86400 IN AAAA fd00::1");
    assertThat(dig(option + " +short AAAA ip-fd00--1-83.gossip.internal")).isEqualTo("fd00::1");
  }

  @ParameterizedTest
  @CsvSource({
    "AAAA books.gossip.internal, NOERROR, 1",
    "TXT books.gossip.internal, NOERROR, 1",
    "A _http._tcp.books.gossip.internal, NOERROR, 1",
    "SRV _tcp.books.gossip.internal, NOERROR, 1",
    "AAAA ip-10-0-0-1-81.gossip.internal, NOERROR, 1",
    "A shop.gossip.internal, NOERROR, 1",
    "A gossip.internal, NOERROR, 1",
    "A films.gossip.internal, NXDOMAIN, 1",
    "A down.gossip.internal, NXDOMAIN, 1",
    "A www.books.gossip.internal, NXDOMAIN, 1",
    "SRV _grpc._tcp.books.gossip.internal, NXDOMAIN, 1",
    "A ip-10-0-0-300-81.gossip.internal, NXDOMAIN, 1",
    "A books.mygossip.internal, REFUSED, 0",
    "NS ., REFUSED, 0",
    "books.gossip.internal CH TXT, REFUSED, 0",
    "books.gossip.internal +opcode=update, NOTIMP, 0",
    "books.gossip.internal +edns=1 +noednsnegotiation, BADVERS, 0"
  })
  void answerWithoutRecordsSaysWhy(String question, String code, int authority) {
    served.join(
        ONE,
        instance("cart.shop", "10.0.0.3", 83),
        Members.with(instance("down", "10.0.0.4", 84), "service.status", "DOWN"));
    assertThat(dig(question))
        .contains("status: " + code, "ANSWER: 0, AUTHORITY: " + authority, "EDNS: version: 0")
        .doesNotContain("malformed", "extra bytes");
  }

  @Test
  void negativeAnswerIsCachedForASecond() {
    served.join(ONE);
    assertThat(dig("+noall +authority films.gossip.internal"))
        .startsWith("gossip.internal. 1 IN SOA ")
        .endsWith(" 1");
  }

  @Test
  void namedPortHasTheInstancesThatAnnounceIt() {
    served.join(ONE, Members.with(TWO, "service.port.grpc", "9090"));
    assertThat(dig("+short SRV _grpc._tcp." + BOOKS))
        .isEqualTo("1 256 9090 ip-10-0-0-2-9090.gossip.internal.");
    assertThat(dig("+short SRV _http._tcp." + BOOKS)).hasLineCount(2);
  }

  @Test
  void greatWeightsKeepTheirProportion() {
    served.join(
        Members.with(ONE, "service.weight", "2000000000"),
        Members.with(TWO, "service.weight", "1000000000"));
    assertThat(dig("+short SRV " + BOOKS)).contains("1 65280 81", "1 32640 82");
  }

  @ParameterizedTest
  @CsvSource({"+noedns, 29", "+bufsize=100, 28", "+bufsize=1232, 73", "+bufsize=4096, 252"})
  void datagramIsFilledAndMarkedAndTcpHasAll500(String size, int fitting) {
    served.join(ServedView.books(500, 8080));
    assertThat(dig(size + " +ignore " + BOOKS)).contains(" tc ", "ANSWER: " + fitting + ",");
    assertThat(dig(size + " SRV " + BOOKS))
        .contains("ANSWER: 500,", "(TCP)")
        .doesNotContain(" tc ");
  }

  @Test
  void additionalRecordsThatDoNotFitAreNoTruncation() {
    served.join(ServedView.books(7, 8080));
    assertThat(dig("+noedns +ignore SRV " + BOOKS))
        .contains("flags: qr aa rd;", "ANSWER: 7, AUTHORITY: 0, ADDITIONAL: 2");
  }

  @Test
  void memberThatHasNotJoinedFailsButResolvesTheTargetsOfOthers() {
    assertThat(dig(BOOKS)).contains("status: SERVFAIL");
    assertThat(dig("+short ip-10-0-0-1-81.gossip.internal")).isEqualTo("10.0.0.1");
  }

  @Test
  void newMemberListsWhatItKnowsButDeniesNoServiceForAMinute() {
    served.joinSince(3, ONE);
    assertThat(dig("+short " + BOOKS)).isEqualTo("10.0.0.1");
    assertThat(dig("films.gossip.internal")).contains("status: SERVFAIL");

    served.joinSince(57, ONE);
    assertThat(dig("films.gossip.internal")).contains("status: NXDOMAIN");
  }

  @Test
  void isolatedMemberListsWhatItWouldCallAndFailsOnlyForWhatItHasLost() {
    served.join(ONE, Members.suspected(TWO));
    served.phase = Phase.ISOLATED;
    assertThat(dig("+short " + BOOKS)).isEqualTo("10.0.0.1");
    served.view = Members.view(ServedView.SELF, Members.suspected(TWO));
    assertThat(dig("+short " + BOOKS)).isEqualTo("10.0.0.2");
    served.view =
        new Membership(
            0, 0, ServedView.SELF, List.of(ServedView.SELF), List.of(TWO.with(MemberStatus.DEAD)));
    assertThat(dig(BOOKS)).contains("status: SERVFAIL");
    assertThat(dig("films.gossip.internal")).contains("status: NXDOMAIN");
    served.phase = Phase.JOINED;
    assertThat(dig(BOOKS)).as("the others return one by one").contains("status: SERVFAIL");
    served.joinSince(10, instance("mail", "10.0.0.3", 83));
    assertThat(dig(BOOKS)).contains("status: NXDOMAIN");
  }

  @Test
  void lastMemberDeniesOnlyAServiceThatItHasSeenLeave() {
    served.join(ONE);
    served.phase = Phase.JOINING;
    served.view =
        new Membership(
            0, 0, ServedView.SELF, List.of(ServedView.SELF), List.of(ONE.with(MemberStatus.LEFT)));
    assertThat(dig(BOOKS)).contains("status: NXDOMAIN");
    assertThat(dig("films.gossip.internal")).contains("status: SERVFAIL");
  }

  private String dig(String arguments) {
    return Programs.dig(served.server.port(), arguments);
  }
}
