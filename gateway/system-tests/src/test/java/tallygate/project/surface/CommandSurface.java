package tallygate.project.surface;

import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import tallygate.gateway.cli.Main;

/** Commands, flags and arguments, hidden ones included. */
final class CommandSurface {
    private CommandSurface() {}

    static void addTo(Surface surface) {
        addCommand(surface, "command tallygate", Main.commandLine().getCommandSpec());
    }

    private static void addCommand(Surface surface, String owner, CommandSpec command) {
        surface.add(owner);
        for (OptionSpec option : command.options()) {
            for (String name : option.names()) {
                addArgument(surface, owner, name, option);
            }
            if (option.required() && option.group() == null) {
                surface.require(owner, option.names()[0]);
            }
        }
        command.positionalParameters().forEach(parameter -> {
            String name = "argument " + parameter.index().min();
            addArgument(surface, owner, name, parameter);
            if (parameter.required()) {
                surface.require(owner, name);
            }
        });
        command.subcommands().forEach((name, sub) -> addCommand(surface, owner + " " + name, sub.getCommandSpec()));
    }

    private static void addArgument(Surface surface, String owner, String name, ArgSpec argument) {
        if (argument.arity().min() == 0) {
            surface.add(owner, name);
        }
        if (argument.arity().max() > 0) {
            surface.add(owner, name, "VALUE");
        }
        if (argument.isMultiValue()) {
            surface.add(owner, name, "repeats");
        }
        if (argument.typeInfo().isEnum()) {
            argument.typeInfo().getEnumConstantNames().forEach(value -> surface.add(owner, name, "=", value));
        }
    }
}
