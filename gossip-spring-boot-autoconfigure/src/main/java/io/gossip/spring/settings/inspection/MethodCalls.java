package io.gossip.spring.settings.inspection;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.asm.AnnotationVisitor;
import org.springframework.asm.ClassReader;
import org.springframework.asm.ClassVisitor;
import org.springframework.asm.Handle;
import org.springframework.asm.MethodVisitor;
import org.springframework.asm.Opcodes;
import org.springframework.asm.SpringAsmInfo;
import org.springframework.util.ClassUtils;

/**
 * Reads from byte code what a method calls, itself, through other methods of its class, or in
 * lambdas that run at once.
 */
final class MethodCalls {

  static final String CONSTRUCTOR = "<init>";

  /** Stands for the constructors and the annotated methods that Spring calls for a new bean. */
  static final String CREATION = "<creation>";

  /** Stands for the methods with {@code @PreDestroy}. */
  static final String DESTRUCTION = "<destruction>";

  /** Stands for the entry into a synchronized method or block. */
  static final String SYNCHRONIZED = "<synchronized>";

  /** Stands for an assignment to a static field. */
  static final String STATIC_WRITE = "<static write>";

  /** Stands for an assignment to a field of an object, whose name follows. */
  static final String FIELD_WRITE = "<field write>";

  /** The interfaces of lambdas that configure something once, such as those of Spring Security. */
  private static final Pattern CONFIGURES =
      Pattern.compile(".*(Customizer|(?<!Scheduling)Configurer);");

  /** The methods that call a lambda without keeping it. */
  private static final Pattern CALLS_AT_ONCE =
      Pattern.compile(
          "java/util/(stream/|Optional).*|.*\\.(forEach|removeIf|replaceAll|compute\\w*)|.*/PropertyMapper.*"
              + "|org/springframework/.*Builder\\.(default(Headers|Cookies)|codecs|apply|configure\\w*)"
              + "|org/springframework/cloud/gateway/route/builder/.*\\.(route|filters|retry|circuitBreaker|requestRateLimiter)");

  private static final Logger log = LoggerFactory.getLogger(MethodCalls.class);

  /** The call of a method, or the read of a field. */
  record Call(String owner, String method, boolean isField) {
    Call(String owner, String method) {
      this(owner, method, false);
    }

    Class<?> ownerIn(@Nullable ClassLoader loader) {
      return ClassUtils.resolveClassName(owner, loader);
    }
  }

  private MethodCalls() {}

  /** Returns the name that stands for the lambdas in a method that implement this other method. */
  static String lambdas(String inMethod, String implemented) {
    return inMethod + " -> " + implemented;
  }

  /** Also reads the methods with these names in the superclasses. */
  static Set<Call> withInherited(Class<?> type, String... first) {
    Set<Call> calls = new HashSet<>();
    for (Class<?> each = ClassUtils.getUserClass(type);
        each != null && each.getClassLoader() != null;
        each = each.getSuperclass()) {
      calls.addAll(from(each, first));
    }
    return calls;
  }

  static void read(Class<?> type, ClassVisitor visitor) {
    try (InputStream code = type.getResourceAsStream(ClassUtils.getClassFileName(type))) {
      if (code != null) {
        new ClassReader(code).accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
      }
    } catch (IOException e) {
      log.debug("The code of {} cannot be read", type, e);
    }
  }

  static Set<Call> from(Class<?> type, String... first) {
    Methods methods = new Methods(type.getName());
    read(type, methods);
    Set<Call> found = new HashSet<>();
    Deque<String> open = new ArrayDeque<>(List.of(first));
    while (!open.isEmpty()) {
      for (Call call : methods.callsOf(open.remove())) {
        if (found.add(call)
            && !call.isField
            && call.owner.equals(type.getName())
            && !methods.returningProxy.contains(call.method)) {
          open.add(call.method);
        }
      }
    }
    return found;
  }

  /** The calls in each method of a class. */
  private static final class Methods extends ClassVisitor {
    private final String type;
    private final Set<String> returningProxy = new HashSet<>();
    private final Map<String, Set<Call>> calls = new HashMap<>();

    Methods(String type) {
      super(SpringAsmInfo.ASM_VERSION);
      this.type = type;
      callsOf(CREATION).add(new Call(type, CONSTRUCTOR));
    }

    Set<Call> callsOf(String method) {
      return calls.computeIfAbsent(method, any -> new HashSet<>());
    }

    @Override
    public MethodVisitor visitMethod(
        int access,
        String name,
        String descriptor,
        @Nullable String signature,
        String @Nullable [] exceptions) {
      if ((access & Opcodes.ACC_SYNCHRONIZED) != 0) {
        callsOf(name).add(new Call(type, SYNCHRONIZED));
      }
      return new MethodVisitor(SpringAsmInfo.ASM_VERSION) {
        // The lambdas that are probably arguments of the next call.
        private final Set<Call> arguments = new HashSet<>();

        @Override
        public void visitInvokeDynamicInsn(
            String implemented, String types, Handle bootstrap, Object... details) {
          if (bootstrap.getOwner().endsWith("/LambdaMetafactory")
              && details[1] instanceof Handle body) {
            Call call = new Call(body.getOwner().replace('/', '.'), body.getName());
            callsOf(CONFIGURES.matcher(types).matches() ? name : lambdas(name, implemented))
                .add(call);
            arguments.add(call);
          }
        }

        @Override
        public @Nullable AnnotationVisitor visitAnnotation(String annotation, boolean isVisible) {
          if (annotation.endsWith("/PostConstruct;") || annotation.endsWith("/Autowired;")) {
            callsOf(CREATION).add(new Call(type, name));
          } else if (annotation.endsWith("/PreDestroy;")) {
            callsOf(DESTRUCTION).add(new Call(type, name));
          } else if (annotation.endsWith("/RefreshScope;")) {
            returningProxy.add(name);
          }
          return null;
        }

        @Override
        public void visitInsn(int opcode) {
          if (opcode == Opcodes.MONITORENTER) {
            callsOf(name).add(new Call(type, SYNCHRONIZED));
          }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String fieldType) {
          switch (opcode) {
            case Opcodes.GETFIELD ->
                callsOf(name).add(new Call(owner.replace('/', '.'), field, true));
            case Opcodes.PUTSTATIC -> callsOf(name).add(new Call(type, STATIC_WRITE));
            case Opcodes.PUTFIELD -> callsOf(name).add(new Call(type, FIELD_WRITE + field));
            default -> {}
          }
        }

        @Override
        public void visitMethodInsn(
            int opcode, String owner, String method, String types, boolean isInterface) {
          callsOf(name).add(new Call(owner.replace('/', '.'), method));
          if (!arguments.isEmpty() && CALLS_AT_ONCE.matcher(owner + "." + method).matches()) {
            callsOf(name).addAll(arguments);
          }
          arguments.clear();
        }
      };
    }
  }
}
