package io.gossip.spring.settings.store;

import io.gossip.setting.SettingRefusedException;
import io.gossip.setting.SettingRefusedException.Reason;
import io.gossip.spring.settings.store.SettingsDocument.Edit;
import io.gossip.wire.Limits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One attempt to write lines of a file to the cluster. A refused line does not stop the others. */
final class EditWriter {

  private final SettingsDocument document;
  private final Consumer<List<Edit>> target;
  private final List<String> problems = new ArrayList<>();
  private boolean isFull;
  private boolean mustRepeat;

  /**
   * Writes nothing yet.
   *
   * @param target writes all of the edits, or throws {@link SettingRefusedException}
   */
  EditWriter(SettingsDocument document, Consumer<List<Edit>> target) {
    this.document = document;
    this.target = target;
  }

  void write(List<Edit> edits) {
    List<Edit> open = new ArrayList<>();
    for (Edit edit : edits) {
      String twin = edit.value() == null ? null : document.otherSpelling(edit.key());
      if (twin == null) {
        open.add(edit);
      } else {
        problems.add(
            document.at(
                edit.key(),
                edit.key()
                    + " is the same property as "
                    + twin
                    + " in line "
                    + document.line(twin)
                    + ": keep one"));
      }
    }
    writeInHalves(open);
  }

  List<String> problems() {
    return problems;
  }

  /** Returns whether a refusal will end by itself. */
  boolean mustRepeat() {
    return mustRepeat;
  }

  /**
   * Tries the edits together first, because a value may be valid only with another one. Each try
   * checks all settings, so trying a long file line by line would take minutes.
   */
  private void writeInHalves(List<Edit> wanted) {
    List<Edit> edits = wanted.stream().filter(edit -> !isFull || edit.before() != null).toList();
    if (edits.isEmpty() || mustRepeat) {
      return;
    }
    try {
      target.accept(edits);
    } catch (SettingRefusedException e) {
      if (edits.size() == 1) {
        refused(edits.get(0), e);
      } else {
        writeInHalves(edits.subList(0, edits.size() / 2));
        writeInHalves(edits.subList(edits.size() / 2, edits.size()));
      }
    }
  }

  private void refused(Edit edit, SettingRefusedException refusal) {
    // One line that is far too long also finds no room, but says nothing about the other lines.
    boolean fillsTable = refusal.reason() == Reason.FULL && edit.size() <= Limits.TABLE_ENTRY_BYTES;
    String what = fillsTable ? "the edit and the new lines below it are" : "the edit is";
    problems.add(document.at(edit.key(), what + " refused: " + refusal.getMessage()));
    isFull |= fillsTable;
    mustRepeat = refusal.reason() == Reason.TOO_MANY || refusal.reason() == Reason.NOT_RUNNING;
  }
}
