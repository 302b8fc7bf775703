using System.CommandLine;
using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Commands.Monitoring;

/// <summary>The <c>monitor</c> command, whose subcommands manage monitors.</summary>
internal static class MonitorCommand
{
    private const string Subject = "Name of the monitor; an operator may write NAME@OWNER";
    private const int DefaultEntries = 10;
    private const int MaxEntries = 500;

    public static Command Create() =>
        new("monitor", "Rerun a campaign on new snapshots, and alert on changes.")
        {
            CreateAdd(),
            CreateList(),
            CreateShow(),
            CreateChange("pause", "Pause a monitor and cancel its runs.",
                (connection, name, _) => connection.Monitors.PauseAsync(name, connection.Caller)),
            CreateResume(),
            new MonitoringArguments().CreateRemoveCommand(
                "Delete a monitor with its history. Its completed runs remain.", Subject, "its history",
                (connection, name) => connection.Monitors.RemoveAsync(name, connection.Caller)),
        };

    private static Command CreateResume()
    {
        // A confirmation names its evaluation, so that a repeated command cannot confirm data that nobody has seen.
        var confirm = new Option<long?>("--confirm")
        {
            Description = "Confirm the doubtful data of a running monitor's latest evaluation, which has this number",
            HelpName = "entry",
        };
        var command = CreateChange("resume", "Resume a paused monitor, or confirm doubtful data.",
            (connection, name, parsed) => parsed.GetValue(confirm) is { } evaluation
                ? connection.Monitors.ConfirmAsync(name, evaluation, connection.Caller)
                : connection.Monitors.ResumeAsync(name, connection.Caller));
        command.Options.Add(confirm);
        return command;
    }

    private static Command CreateAdd()
    {
        var input = new CampaignArguments();
        var shared = new MonitoringArguments();
        var name = new Option<string?>("--name")
        {
            Description = "Name of the monitor (default: that of the campaign)",
            HelpName = "name",
        };
        var every = new Option<string?>("--every")
        {
            Description = "Also evaluate after this time without a new snapshot, such as 6h or 1d",
            HelpName = "time",
        };
        var maxAge = new Option<string?>("--max-age")
        {
            Description = "Age above which data is stale, which is never a pass (default: "
                + FormattableString.Invariant($"{MonitorDefinition.DefaultMaxDataAge.TotalHours}h)"),
            HelpName = "time",
        };
        var webhooks = new Option<string[]>("--webhook")
        {
            Description = "Name of a webhook that the operator has configured (repeatable)",
            HelpName = "name",
        };
        var command = new Command("add", "Add or update a monitor. Its campaign has limits and uses 'from:'.\n\n"
            + "Example: scenariogrid monitor add aave.yaml --max-age 12h --webhook risk-team"
            + MonitoringArguments.Help + ClusterOption.Help);
        input.AddTo(command);
        CommonOptions.AddTo(command, name, every, maxAge, webhooks);
        shared.AddOutputTo(command);
        command.SetAction(async (parsed, stop) =>
        {
            CommonOptions.CheckName(parsed.GetValue(name));
            var targets = parsed.GetValue(webhooks) ?? [];
            var settings = new MonitorDefinition("", "")
            {
                Interval = MonitoringArguments.GetDuration(parsed, every),
                MaxDataAge = MonitoringArguments.GetDuration(parsed, maxAge) ?? MonitorDefinition.DefaultMaxDataAge,
                Webhooks = [.. targets.Select(target => MonitoringArguments.CheckConfiguredName(target, "--webhook"))],
            };
            await using var connection = await input.Registry.OpenExistingAsync(parsed, stop);
            var (campaign, template) = await input.ReadTemplateAsync(parsed, connection);
            foreach (var table in template.Tables.All)
            {
                await TableTransfer.UploadAsync(
                    table, chunk => connection.Campaigns.WriteTableAsync(chunk, connection.Caller));
            }

            var definition = settings with { Name = parsed.GetValue(name) ?? campaign.Name, Text = template.Text };
            var status = await connection.Monitors.AddAsync(definition, connection.Caller, stop);
            shared.Print(parsed, status, terminal => MonitorPrinter.PrintStatus(status, terminal));
            MonitoringArguments.WarnIfStopped(connection);
            Terminal.WriteError($"next: scenariogrid monitor show {status.Name}");
            return ExitCode.Ok;
        });
        return command;
    }

    private static Command CreateList()
    {
        var shared = new MonitoringArguments();
        var command = shared.CreateCommand("list", "List the monitors with their status.", null);
        command.SetAction(async (parsed, stop) =>
        {
            await using var connection = await shared.Registry.FindAsync(parsed, stop);
            var monitors = connection is null ? [] : await connection.Monitors.ListAsync(connection.Caller);
            shared.Print(parsed, monitors, terminal => MonitorPrinter.PrintList(monitors, terminal));
            if (connection is not null && monitors.Length > 0)
            {
                MonitoringArguments.WarnIfStopped(connection);
            }

            return ExitCode.Ok;
        });
        return command;
    }

    private static Command CreateShow()
    {
        var shared = new MonitoringArguments();
        var entries = new Option<int>("--history")
        {
            Description = $"Most history entries to show, from 1 to {MaxEntries}",
            HelpName = "n",
            DefaultValueFactory = _ => DefaultEntries,
        };
        var command = shared.CreateCommand("show", "Show the status, the limits and the history of a monitor.\n\n"
            + "The exit code is 0 only if the latest snapshots have passed and are not stale. It is 99 if a limit is "
            + "violated, 1 after an error, and 98 otherwise.", Subject);
        command.Options.Add(entries);
        command.SetAction(async (parsed, stop) =>
        {
            var name = shared.GetName(parsed);
            var count = parsed.GetValue(entries);
            CommonOptions.Require(count is >= 1 and <= MaxEntries, $"--history must be between 1 and {MaxEntries}");
            await using var connection = await shared.Registry.OpenExistingAsync(parsed, stop);
            var status = await connection.Monitors.GetStatusAsync(name, connection.Caller);
            var page = await connection.Monitors.GetHistoryAsync(name, status.Entries + 1, count, connection.Caller);
            var json = JsonSerializer.SerializeToNode(status, ApiDocuments.Options)!;
            json["history"] = JsonSerializer.SerializeToNode(page.Entries, ApiDocuments.Options);
            shared.Print(parsed, json, terminal => MonitorPrinter.Print(status, page.Entries, terminal));
            MonitoringArguments.WarnIfStopped(connection);
            return ExitCode.FromState(status.State);
        });
        return command;
    }

    private static Command CreateChange(
        string verb, string description, Func<MonitoringConnection, string, ParseResult, Task<MonitorStatus>> change)
    {
        var shared = new MonitoringArguments();
        var command = shared.CreateCommand(verb, description, Subject);
        command.SetAction(async (parsed, stop) =>
        {
            var name = shared.GetName(parsed);
            await using var connection = await shared.Registry.OpenExistingAsync(parsed, stop);
            var status = await change(connection, name, parsed);
            shared.Print(parsed, status, terminal => MonitorPrinter.PrintStatus(status, terminal));
            if (status.State != MonitorState.Paused)
            {
                MonitoringArguments.WarnIfStopped(connection);
            }

            return ExitCode.Ok;
        });
        return command;
    }
}
