using System.CommandLine;
using ScenarioGrid.Cli.Commands.Authoring;
using ScenarioGrid.Cli.Commands.Cluster;
using ScenarioGrid.Cli.Commands.Runs;

namespace ScenarioGrid.Cli;

/// <summary>Every verb of the console.</summary>
public static class CommandList
{
    public static IEnumerable<Command> All() =>
    [
        BalanceCommand.Create(),
        BreakCommand.Create(),
        CancelCommand.Create(),
        CheckCommand.Create(),
        ClusterCommand.Create(),
        CompareCommand.Create(),
        CompletionCommand.Create(),
        ExplainCommand.Create(),
        ExportCommand.Create(),
        InitCommand.Create(),
        ListCommand.Create(),
        LogsCommand.Create(),
        PlanCommand.Create(),
        QueryCommand.Create(),
        RemoveCommand.Create(),
        ReportCommand.Create(),
        ResumeCommand.Create(),
        RetryCommand.Create(),
        RunCommand.Create(),
        SchemaCommand.Create(),
        SeriesCommand.Create(),
        ShowCommand.Create(),
        SiloCommand.Create(),
        SubmitCommand.Create(),
        TokenCommand.Create(),
        TraceCommand.Create(),
        UiCommand.Create(),
        ValidateCommand.Create(),
        VerifyCommand.Create(),
        VersionCommand.Create(),
        WaitCommand.Create(),
        WatchCommand.Create(),
    ];
}
