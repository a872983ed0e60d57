package io.gossip.spring.fleet.eureka;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns keys of metadata into names of XML elements, and back. */
final class XmlNames {
  private static final Pattern ESCAPE = Pattern.compile("_(_|-|\\.\\p{XDigit}{4})");

  private XmlNames() {}

  /** Uses the escapes of Eureka's server, and also for characters on which parsers disagree. */
  static String escape(String key) {
    StringBuilder name = new StringBuilder();
    for (int i = 0; i < key.length(); i++) {
      char each = key.charAt(i);
      boolean mayFollow = Character.isDigit(each) || each == '.' || each == '-';
      if (each < 128 && (Character.isLetter(each) || (i > 0 && mayFollow))) {
        name.append(each);
      } else {
        name.append(
            switch (each) {
              case '_' -> "__";
              case '$' -> "_-";
              default -> "_." + HexFormat.of().toHexDigits(each);
            });
      }
    }
    return name.toString();
  }

  static String unescape(String name) {
    return ESCAPE
        .matcher(name)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                switch (found.group(1)) {
                  case "_" -> "_";
                  case "-" -> "$";
                  default -> Character.toString(HexFormat.fromHexDigits(found.group(1), 1, 5));
                }));
  }
}
