package io.gossip.spring.settings.inspection;

import io.gossip.spring.settings.binding.Inspection.LookUp;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.asm.Type;
import org.springframework.core.env.EnvironmentCapable;
import org.springframework.core.env.PropertyResolver;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds calls such as {@code environment.getProperty("shop.limit", Integer.class)}, with a constant
 * key. So a member knows the type before its first request.
 */
final class TypedLookUps {

  private TypedLookUps() {}

  /**
   * Returns those of a class that holds the environment or the context, and of its superclasses.
   */
  static List<LookUp> in(Class<?> bean) {
    List<LookUp> found = new ArrayList<>();
    if (!bean.getName().startsWith("org.springframework.") && holdsEnvironment(bean)) {
      for (Class<?> each = bean;
          each != null && each.getClassLoader() != null;
          each = each.getSuperclass()) {
        MethodCalls.read(
            each,
            new ClassVisitor(SpringAsmInfo.ASM_VERSION) {
              @Override
              public MethodVisitor visitMethod(
                  int access,
                  String name,
                  String descriptor,
                  @Nullable String signature,
                  String @Nullable [] exceptions) {
                return new Finder(bean.getClassLoader(), found);
              }
            });
      }
    }
    return found;
  }

  private static boolean holdsEnvironment(Class<?> bean) {
    List<Class<?>> held = new ArrayList<>();
    ReflectionUtils.doWithFields(bean, field -> held.add(field.getType()));
    return Stream.of(PropertyResolver.class, EnvironmentCapable.class)
        .anyMatch(source -> held.stream().anyMatch(source::isAssignableFrom));
  }

  /** Looks for a constant text, a class directly after it, and the call that takes both. */
  private static final class Finder extends MethodVisitor {
    private final @Nullable ClassLoader loader;
    private final List<LookUp> found;
    private @Nullable String lastText;
    private @Nullable String key;
    private String typeName = "";

    Finder(@Nullable ClassLoader loader, List<LookUp> found) {
      super(SpringAsmInfo.ASM_VERSION);
      this.loader = loader;
      this.found = found;
    }

    @Override
    public void visitLdcInsn(Object constant) {
      if (constant instanceof Type type) {
        visitClassConstant(type);
      }
      lastText = constant instanceof String text ? text : null;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
      if (field.equals("TYPE") && owner.startsWith("java/lang/")) { // such as int.class
        visitClassConstant(Type.getObjectType(owner));
      }
      lastText = null;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
      lastText = null;
    }

    @Override
    public void visitInvokeDynamicInsn(
        String name, String types, Handle bootstrap, Object... details) {
      lastText = null;
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String method, String types, boolean isInterface) {
      lastText = null;
      if (key != null && types.contains("Ljava/lang/Class;")) {
        if (owner.startsWith("org/springframework/core/env/")) {
          found.add(
              new LookUp(
                  key,
                  ClassUtils.resolveClassName(typeName, loader),
                  method.equals("getRequiredProperty")));
        }
        key = null;
      }
    }

    private void visitClassConstant(Type type) {
      key = lastText;
      typeName = type.getClassName();
    }
  }
}
