package io.gossip.wire;

/** The tables that all members hold together. */
public enum TableName {
  SETTINGS(1),
  REVOCATIONS(2);

  final int code;

  TableName(int code) {
    this.code = code;
  }

  static TableName read(ByteSource in) throws MalformedPacketException {
    int code = in.int8();
    for (TableName name : values()) {
      if (name.code == code) {
        return name;
      }
    }
    throw MalformedPacketException.malformed("an unknown table");
  }
}
