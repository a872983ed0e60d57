package io.gossip.spring.cache;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/**
 * Finds the fields in which all equal objects of a class agree, by reading the code of its {@code
 * equals}. It accepts what records, IDEs, Lombok and Kotlin generate, and in doubt nothing.
 */
final class EqualsFields {

  private static final Logger log = LoggerFactory.getLogger(EqualsFields.class);

  private EqualsFields() {}

  /** Returns the fields, readable and ordered by name; {@code null} if they are not known. */
  static @Nullable List<Field> of(Class<?> type) {
    try (InputStream file = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      Set<String> names = file == null ? null : comparedIn(new ClassReader(file));
      if (names == null) {
        return null;
      }
      List<Field> fields = new ArrayList<>();
      for (String name : new TreeSet<>(names)) {
        fields.add(type.getDeclaredField(name));
      }
      return fields.stream().allMatch(Field::trySetAccessible) ? fields : null;
    } catch (IOException | NoSuchFieldException | RuntimeException e) {
      log.debug("The code of {} cannot be read", type, e);
      return null;
    }
  }

  private static @Nullable Set<String> comparedIn(ClassReader file) {
    Map<String, MethodCode> methods = new HashMap<>();
    file.accept(
        new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
          @Override
          public MethodVisitor visitMethod(
              int access,
              String name,
              String descriptor,
              @Nullable String signature,
              String @Nullable [] exceptions) {
            return methods.computeIfAbsent(
                name + descriptor, key -> new MethodCode(file.getClassName(), methods));
          }
        },
        ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    MethodCode equals = methods.get("equals(Ljava/lang/Object;)Z");
    return equals == null ? null : equals.comparedFields();
  }
}
