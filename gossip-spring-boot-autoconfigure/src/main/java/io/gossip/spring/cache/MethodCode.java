package io.gossip.spring.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.Handle;
import org.springframework.asm.Label;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;

/** The code of a method, as far as it shows which fields it compares. */
final class MethodCode extends MethodVisitor {

  /*
   * A method compares fields if it uses only the instructions of a comparison, reads one field
   * after the other, and returns something else than false only after it has read all of them,
   * or none, as for "this == other". So it neither changes a value before it compares it, nor
   * compares two different fields, nor leaves one out on some path.
   */

  private static final int MOST_PATHS = 256;
  private static final Set<Integer> COMPARING =
      Set.of(
          Opcodes.ICONST_1,
          Opcodes.LCMP,
          Opcodes.FCMPL,
          Opcodes.FCMPG,
          Opcodes.DCMPL,
          Opcodes.DCMPG,
          Opcodes.POP,
          Opcodes.DUP);
  private static final Set<Integer> ORDERING =
      Set.of(
          Opcodes.IFLT,
          Opcodes.IFLE,
          Opcodes.IFGT,
          Opcodes.IFGE,
          Opcodes.IF_ICMPLT,
          Opcodes.IF_ICMPLE,
          Opcodes.IF_ICMPGT,
          Opcodes.IF_ICMPGE);
  private static final Set<String> HELPERS =
      Set.of(
          "java/util/Objects.equals",
          "java/util/Objects.deepEquals",
          "java/util/Arrays.equals",
          "java/util/Arrays.deepEquals",
          "java/lang/Double.compare",
          "java/lang/Double.doubleToLongBits",
          "java/lang/Float.compare",
          "java/lang/Float.floatToIntBits",
          "kotlin/jvm/internal/Intrinsics.areEqual",
          "com/google/common/base/Objects.equal",
          "org/springframework/util/ObjectUtils.nullSafeEquals",
          "org/hibernate/Hibernate.getClass",
          "org/hibernate/proxy/HibernateProxy.getHibernateLazyInitializer",
          "org/hibernate/proxy/LazyInitializer.getPersistentClass");
  private static final Set<String> OF_ANY_OBJECT =
      Set.of(
          "equals(Ljava/lang/Object;)Z",
          "canEqual(Ljava/lang/Object;)Z",
          "getClass()Ljava/lang/Class;");

  /** A way through the method: the fields that it has read, and whether its last value is false. */
  private record Path(Set<String> read, boolean isFalse) {}

  private final String owner;
  private final Map<String, MethodCode> methods;

  /**
   * The instructions. They are followed when all methods are known, because they may call getters.
   */
  private final List<Runnable> steps = new ArrayList<>();

  private @Nullable String lastField;
  private final List<String> fields = new ArrayList<>();
  private final Map<Label, Set<Path>> jumps = new HashMap<>();
  private final Set<Path> returns = new HashSet<>();
  private Set<Path> paths = new HashSet<>(Set.of(new Path(Set.of(), false)));
  private boolean isUnderstood = true;

  MethodCode(String owner, Map<String, MethodCode> methods) {
    super(SpringAsmInfo.ASM_VERSION);
    this.owner = owner;
    this.methods = methods;
  }

  /**
   * Returns the names of the fields; {@code null} if the method does anything else. Call it once.
   */
  @Nullable Set<String> comparedFields() {
    for (int i = 0; i < steps.size() && isUnderstood; i++) {
      steps.get(i).run();
      isUnderstood &= paths.size() <= MOST_PATHS;
    }
    Set<String> all = Set.copyOf(fields);
    boolean hasLoop = !jumps.isEmpty();
    return isUnderstood
            && !hasLoop
            && all.size() == fields.size()
            && returns.stream()
                .allMatch(path -> path.isFalse || path.read.isEmpty() || path.read.equals(all))
        ? all
        : null;
  }

  @Override
  public void visitFieldInsn(int opcode, String type, String name, String descriptor) {
    isUnderstood &= opcode == Opcodes.GETFIELD && type.equals(owner);
    lastField = name;
    steps.add(() -> read(name));
  }

  @Override
  public void visitMethodInsn(
      int opcode, String type, String name, String descriptor, boolean isInterface) {
    if (HELPERS.contains(type + "." + name)
        || (opcode != Opcodes.INVOKESPECIAL
            && opcode != Opcodes.INVOKESTATIC
            && OF_ANY_OBJECT.contains(name + descriptor))) {
      steps.add(() -> produce(false));
      return;
    }
    steps.add(() -> {
      MethodCode getter = type.equals(owner) ? methods.get(name + descriptor) : null;
      // A getter loads "this", reads a field and returns.
      if (getter != null
          && getter.isUnderstood
          && getter.steps.size() == 3
          && getter.lastField != null) {
        read(getter.lastField);
      } else {
        isUnderstood = false;
      }
    });
  }

  /** The compiler gives a record one such instruction, with a handle for each component. */
  @Override
  public void visitInvokeDynamicInsn(
      String name, String descriptor, Handle factory, Object... arguments) {
    isUnderstood &= factory.getOwner().equals("java/lang/runtime/ObjectMethods");
    for (Object argument : arguments) {
      if (argument instanceof Handle component) {
        steps.add(() -> read(component.getName()));
      }
    }
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.ARETURN) {
      steps.add(() -> {
        returns.addAll(paths);
        paths.clear();
      });
    } else {
      isUnderstood &=
          opcode == Opcodes.ICONST_0 || opcode == Opcodes.ACONST_NULL || COMPARING.contains(opcode);
      steps.add(() -> produce(opcode == Opcodes.ICONST_0));
    }
  }

  @Override
  public void visitJumpInsn(int opcode, Label target) {
    isUnderstood &= !ORDERING.contains(opcode);
    steps.add(() -> {
      jumps.computeIfAbsent(target, key -> new HashSet<>()).addAll(paths);
      if (opcode == Opcodes.GOTO) {
        paths.clear();
      }
    });
  }

  @Override
  public void visitLabel(Label label) {
    steps.add(() -> paths.addAll(Objects.requireNonNullElse(jumps.remove(label), Set.of())));
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    steps.add(() -> produce(false));
  }

  @Override
  public void visitLdcInsn(Object constant) {
    isUnderstood = false;
  }

  @Override
  public void visitIntInsn(int opcode, int operand) {
    isUnderstood = false;
  }

  @Override
  public void visitIincInsn(int variable, int increment) {
    isUnderstood = false;
  }

  @Override
  public void visitTableSwitchInsn(int min, int max, Label otherwise, Label... targets) {
    isUnderstood = false;
  }

  @Override
  public void visitLookupSwitchInsn(Label otherwise, int[] keys, Label[] targets) {
    isUnderstood = false;
  }

  @Override
  public void visitTryCatchBlock(Label start, Label end, Label handler, @Nullable String type) {
    isUnderstood = false;
  }

  private void read(String field) {
    if (fields.isEmpty() || !fields.get(fields.size() - 1).equals(field)) {
      fields.add(field);
    }
    change(path ->
        new Path(
            Stream.concat(path.read.stream(), Stream.of(field)).collect(Collectors.toSet()),
            false));
  }

  private void produce(boolean isFalse) {
    change(path -> new Path(path.read, isFalse));
  }

  private void change(UnaryOperator<Path> step) {
    paths = paths.stream().map(step).collect(Collectors.toCollection(HashSet::new));
  }
}
