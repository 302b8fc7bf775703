using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;

namespace ScenarioGrid.Cli.Commands.Monitoring;

/// <summary>The argument, options and steps that the subcommands of <c>instance</c> and <c>monitor</c> share.</summary>
internal sealed class MonitoringArguments
{
    /// <summary>Help text on where instances and monitors are kept.</summary>
    public const string Help = "\n\nWithout a cluster, instances and monitors are kept in a local state folder. "
        + "Schedules and monitors then run only while 'scenariogrid ui' does.";

    private const int MaxDays = 3650;

    private readonly Argument<string> _name = new("name") { HelpName = "name" };
    private readonly Option<string> _output = CommonOptions.Output("table", "json");
    private readonly Option<bool> _noColor = CommonOptions.NoColor();

    public RegistryOptions Registry { get; } = new();

    /// <summary>Parses the duration of an option, or returns null if it is not given.</summary>
    public static TimeSpan? GetDuration(ParseResult parsed, Option<string?> option)
    {
        if (parsed.GetValue(option) is not { } text)
        {
            return null;
        }

        var duration = TimeoutOption.Parse(text, option.Name, MaxDays);
        CommonOptions.Require(duration > TimeSpan.Zero, $"{option.Name} must be longer than 0");
        return duration;
    }

    /// <summary>Checks the name of an endpoint or a webhook. The error does not repeat it, as a URL is a secret.
    /// </summary>
    public static string CheckConfiguredName(string name, string option) => SafeName.IsValid(name)
        ? name
        : throw new CommandException(
            ExitCode.Usage, $"{option} takes a name that the operator has configured, never a URL");

    /// <summary>Warns that schedules and monitors are idle if no <c>ui</c> serves the folder.</summary>
    public static void WarnIfStopped(MonitoringConnection connection)
    {
        if (!connection.IsRunning)
        {
            Terminal.WriteError("note: schedules and monitors run only while 'scenariogrid ui' does, and it is not "
                + $"running for {connection.Address}");
        }
    }

    /// <summary>Creates a subcommand with the shared options.</summary>
    /// <param name="name">The name of the subcommand.</param>
    /// <param name="description">Its help text.</param>
    /// <param name="subject">The description of the name that it takes, or null if it takes none.</param>
    public Command CreateCommand(string name, string description, string? subject)
    {
        var command = new Command(name, description + Help + ClusterOption.Help);
        if (subject is not null)
        {
            _name.Description = subject;
            command.Arguments.Add(_name);
        }

        Registry.AddTo(command);
        AddOutputTo(command);
        return command;
    }

    /// <summary>Adds the options that control the output.</summary>
    public void AddOutputTo(Command command) => CommonOptions.AddTo(command, _output, _noColor);

    /// <summary>Returns the name of the instance or monitor, which may include its owner.</summary>
    public string GetName(ParseResult parsed)
    {
        var name = parsed.GetRequiredValue(_name);
        CommonOptions.Require(
            name.Split([':', '@'], 2).All(SafeName.IsValid), $"'{name}' is not a valid name; {SafeName.Rule}");
        return name;
    }

    /// <summary>Prints a value as JSON or for a reader, as <c>--output</c> asks.</summary>
    public void Print(ParseResult parsed, object value, Action<Terminal> printText)
    {
        if (parsed.GetValue(_output) == "json")
        {
            JsonOutput.PrintValue(value);
            return;
        }

        printText(new Terminal(parsed.GetValue(_noColor)));
    }

    /// <summary>Creates the subcommand <c>rm</c>.</summary>
    /// <param name="description">Its help text.</param>
    /// <param name="subject">The description of the name that it takes.</param>
    /// <param name="contents">The data that is deleted as well, such as "its snapshots".</param>
    /// <param name="remove">Deletes the instance or monitor with a name.</param>
    public Command CreateRemoveCommand(
        string description, string subject, string contents, Func<MonitoringConnection, string, Task> remove)
    {
        var yes = Confirmation.CreateOption();
        var command = CreateCommand("rm", description, subject);
        command.Options.Add(yes);
        command.SetAction(async (parsed, stop) =>
        {
            var name = GetName(parsed);
            await using var connection = await Registry.OpenExistingAsync(parsed, stop);
            if (!parsed.GetValue(yes) && !Confirmation.Ask($"remove {name} and {contents} from {connection.Address}?"))
            {
                return ExitCode.Interrupted;
            }

            await remove(connection, name);
            Print(parsed, new { Removed = name }, _ => Terminal.WriteLine($"removed {name} from {connection.Address}"));
            return ExitCode.Ok;
        });
        return command;
    }
}
