package tallygate.project.surface;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.reflect.AccessFlag;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The supported types and their public and protected members, with generic signatures in class file notation. */
final class JavaSurface {
    /** The types that docs/en/java.md supports, with those nested in them. */
    private static final Pattern SUPPORTED = Pattern.compile("""
        tallygate[.](
            callback[.](spring|receiver|guard)[.](?!BalanceAnswers|TransactionGuard)\\w+
          | callback[.]participant[.](Guard|Guarded)
          | callback[.]saga[.](LocalParticipant[$]LocalStep|StepCall|Reply)
          | signature[.]Header
          | loadtest[.]Main
          | gateway[.]command[.]Main
        )([$].+)?
        """, Pattern.COMMENTS);

    private JavaSurface() {}

    static void addTo(Surface surface, CompiledClasses classes) {
        classes.byName().forEach((name, type) -> {
            if (SUPPORTED.matcher(name).matches() && isReachable(classes, name)) {
                addType(surface, "java " + name, type);
            }
        });
    }

    private static boolean isReachable(CompiledClasses classes, String name) {
        ClassModel type = classes.byName().get(name);
        int nested = name.lastIndexOf('$');
        return type != null
                && isOffered(type.flags())
                && (nested < 0 || isReachable(classes, name.substring(0, nested)));
    }

    private static void addType(Surface surface, String owner, ClassModel type) {
        boolean isExtensible = !type.flags().has(AccessFlag.FINAL)
                && type.findAttribute(Attributes.permittedSubclasses()).isEmpty();
        surface.add(owner);
        surface.add(owner, type.flags().has(AccessFlag.INTERFACE) ? "is an interface" : "is a class");
        if (isExtensible) {
            surface.add(owner, "is extensible");
        }
        if (type.flags().has(AccessFlag.ABSTRACT) && !type.flags().has(AccessFlag.INTERFACE)) {
            surface.require(owner, "a subclass");
        }
        Stream.concat(type.superclass().stream(), type.interfaces().stream())
                .map(ClassEntry::asInternalName)
                .filter(parent -> !parent.equals("java/lang/Object"))
                .forEach(parent -> surface.add(owner, "extends", parent));
        for (FieldModel field : type.fields()) {
            if (isOffered(field.flags())) {
                surface.add(
                        owner,
                        modifiers(field.flags()) + field.fieldName().stringValue(),
                        signature(field, field.fieldType().stringValue()));
            }
        }
        for (MethodModel method : type.methods()) {
            String member = method.methodName().stringValue()
                    + signature(method, method.methodType().stringValue());
            boolean isOfObject = List.of("toString()LString;", "hashCode()I", "equals(LObject;)Z")
                    .contains(member);
            if (isOffered(method.flags()) && !isOfObject) {
                surface.add(owner, modifiers(method.flags()) + member + exceptions(method));
                if (isExtensible
                        && method.flags().has(AccessFlag.ABSTRACT)
                        && method.findAttribute(Attributes.annotationDefault()).isEmpty()) {
                    surface.require(owner, member);
                }
            }
        }
    }

    private static boolean isOffered(AccessFlags flags) {
        return (flags.flagsMask() & (ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED)) != 0
                && !flags.has(AccessFlag.SYNTHETIC);
    }

    private static String modifiers(AccessFlags flags) {
        return (flags.has(AccessFlag.PROTECTED) ? "protected " : "") + (flags.has(AccessFlag.STATIC) ? "static " : "");
    }

    private static String signature(AttributedElement member, String descriptor) {
        return member.findAttribute(Attributes.signature())
                .map(generic -> generic.signature().stringValue())
                .orElse(descriptor)
                .replace("java/lang/", "")
                .replace("java/util/", "");
    }

    private static String exceptions(MethodModel method) {
        return method.findAttribute(Attributes.exceptions()).stream()
                .flatMap(thrown -> thrown.exceptions().stream())
                .map(type -> " throws " + type.asInternalName())
                .sorted()
                .collect(Collectors.joining());
    }
}
