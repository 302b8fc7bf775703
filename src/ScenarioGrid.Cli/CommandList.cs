using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Cli.Commands.Cluster;
using ScenarioGrid.Cli.Commands.Doctor;
using ScenarioGrid.Cli.Commands.Importing;
using ScenarioGrid.Cli.Commands.Monitoring;
using ScenarioGrid.Cli.Commands.Runs;

namespace ScenarioGrid.Cli;

/// <summary>All commands, grouped and ordered as in the help.</summary>
internal static class CommandList
{
    /// <summary>Creates the root command with the options that every command accepts.</summary>
    public static RootCommand CreateRoot(IEnumerable<CommandGroup> groups)
    {
        var root = new RootCommand
        {
            HelpName = "scenariogrid",
            Options = { PluginOption.Create(), ProgressOption.Create() },
        };
        foreach (var command in groups.SelectMany(group => group.Commands))
        {
            root.Subcommands.Add(command);
        }

        return root;
    }

    /// <summary>Creates the commands.</summary>
    public static IReadOnlyList<CommandGroup> CreateGroups() =>
    [
        new("Write a campaign",
        [
            InitCommand.Create(),
            ImportCommand.Create(),
            ExplainCommand.Create(),
            ValidateCommand.Create(),
            PlanCommand.Create(),
            SeriesCommand.Create(),
            CalibrateCommand.Create(),
            SchemaCommand.Create(),
        ]),
        new("Run an analysis",
        [
            ExposureCommand.Create(),
            RunCommand.Create(),
            ResumeCommand.Create(),
            BalanceCommand.Create(),
            ReverseStressCommand.Create(),
            BacktestCommand.Create(),
            ModelCheckCommand.Create(),
        ]),
        new("Work with results",
        [
            ListCommand.Create(),
            ShowCommand.Create(),
            UiCommand.Create(),
            ReportCommand.Create(),
            CompareCommand.Create(),
            TraceCommand.Create(),
            ExportCommand.Create(),
            VerifyCommand.Create(),
            RemoveCommand.Create(),
        ]),
        new("Monitor live protocols", [InstanceCommand.Create(), MonitorCommand.Create()]),
        new("Use a cluster",
        [
            ClusterCommand.Create(),
            SubmitCommand.Create(),
            WatchCommand.Create(),
            LogsCommand.Create(),
            CancelCommand.Create(),
            RetryCommand.Create(),
            SiloCommand.Create(),
            TokenCommand.Create(),
        ]),
        new("Set up and get help",
            [DoctorCommand.Create(), CompletionCommand.Create(), VersionCommand.Create(), HelpCommand.Create()]),
    ];
}

/// <summary>Related commands and their heading in the help.</summary>
internal sealed record CommandGroup(string Title, IReadOnlyList<Command> Commands);
