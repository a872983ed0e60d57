package io.gossip.wire;

import org.jspecify.annotations.Nullable;

/** The tables that all members hold together. */
public enum TableName {
  SETTINGS(1),
  REVOCATIONS(2);

  final int code;

  TableName(int code) {
    this.code = code;
  }

  /** Returns the table with this code, or {@code null} if this version has none. */
  static @Nullable TableName ofCode(int code) {
    for (TableName name : values()) {
      if (name.code == code) {
        return name;
      }
    }
    return null;
  }
}
