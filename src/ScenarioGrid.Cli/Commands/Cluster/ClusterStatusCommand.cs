using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.DevCluster;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Local;
using ScenarioGrid.Reporting.Formatting;

namespace ScenarioGrid.Cli.Commands.Cluster;

/// <summary>The <c>cluster status</c> command: shows the silos and the queued work.</summary>
internal static class ClusterStatusCommand
{
    private static readonly string[] Columns =
        [
            "silo", "host", "state", "busy", "slots", "cells", "pathTicksPerSecond", "reportAgeMs", "engine",
            "started",
        ];

    private static readonly string[] Titles =
        ["silo", "host", "state", "busy", "workers", "tasks", "path-ticks/s", "report age ms", "engine", "started"];

    public static Command Create()
    {
        var cluster = ClusterOption.Create();
        var folder = ClusterCommand.Folder();
        var output = CommonOptions.Output();
        var noColor = CommonOptions.NoColor();
        var command = new Command("status", "Show the silos, their throughput and the queued work.\n\n"
            + "Example: scenariogrid cluster status -o json" + ClusterOption.Help)
        {
            cluster, folder, output, noColor,
        };
        command.SetAction(async (parsed, stop) =>
        {
            var terminal = new Terminal(parsed.GetValue(noColor));
            var address = ClusterOption.FindSpecified(parsed.GetValue(cluster));
            var local = new ClusterFolder(parsed.GetValue(folder)!);
            if (address is null && ClusterState.Read(local.Path) is { } state)
            {
                var restart = StartOptions.Read(local).FormatCommand(local);
                ReportExitedProcesses(state, restart, terminal);
                address = LocalCluster.FindAddress(local)
                    ?? throw new CommandException(
                        ExitCode.Unreachable, $"no silo is running; start one with: {restart}");
            }

            await using var link = await ClusterConnection.OpenAsync(
                address ?? ClusterOption.GetRequired(parsed.GetValue(cluster)), terminal, stop);
            var status = await link.Service.GetClusterStatusAsync(link.Caller);
            Print(status, parsed.GetValue(output)!, terminal);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Reports each process of a development cluster that has exited.</summary>
    private static void ReportExitedProcesses(ClusterState state, string restart, Terminal terminal)
    {
        foreach (var silo in state.Silos.Where(s => !s.Process.IsAlive))
        {
            terminal.WriteMessage(
                $"silo {silo.Number} (pid {silo.Process.Pid}) has exited; restart it with: {restart}");
        }

        if (!state.Store.Process.IsAlive)
        {
            terminal.WriteMessage($"the store (pid {state.Store.Process.Pid}) has exited; restart it with: {restart}");
        }
    }

    private static void Print(ClusterStatus status, string output, Terminal terminal)
    {
        if (output == "json")
        {
            JsonOutput.Print(json => Write(json, status));
            return;
        }

        foreach (var lost in status.Lost)
        {
            var label = lost.Label is null ? "" : $" ({lost.Label})";
            terminal.WriteMessage($"silo {lost.Silo}{label} on {lost.Host} was lost at {FormatTime(lost.Time)}");
        }

        if (output == "table")
        {
            terminal.WriteParagraph(string.Create(CultureInfo.InvariantCulture,
                $"working silos: {status.Silos.Count(s => s.State == "working")} of {status.Silos.Length}; "
                + $"campaigns: {status.Running}; tasks: {status.TasksReady} ready, {status.TasksRunning} running; "
                + $"load imbalance (max/mean): {status.Imbalance:0.00}"));
        }

        using var rows = new RowWriter(Console.Out, output, output == "table" ? Titles : Columns, terminal);
        foreach (var silo in status.Silos)
        {
            rows.Add(Row(silo, status.StoreMs));
        }
    }

    private static string FormatTime(DateTimeOffset time) =>
        time.UtcDateTime.ToString("yyyy-MM-ddTHH:mm:ssZ", CultureInfo.InvariantCulture);

    private static object?[] Row(SiloSummary silo, long nowMs)
    {
        return
        [
            silo.Silo, silo.Host, silo.State, silo.Slots.Count(s => s != SiloSummary.Idle), silo.Slots.Length,
            silo.Cells,
            new FormattedValue(silo.PathTicksPerSecond, Terminal.FormatCount(silo.PathTicksPerSecond)),
            silo.ReportAgeMs, silo.Engine,
            new FormattedValue(FormatTime(DateTimeOffset.FromUnixTimeMilliseconds(silo.StartedMs)),
                Terminal.FormatDuration(Math.Max(0, (nowMs - silo.StartedMs) / 1000.0)) + " ago"),
        ];
    }

    private static void Write(Utf8JsonWriter json, ClusterStatus status)
    {
        json.WriteNumber("running", status.Running);
        json.WriteNumber("tasksReady", status.TasksReady);
        json.WriteNumber("tasksRunning", status.TasksRunning);
        json.WriteNumber("imbalance", status.Imbalance);
        json.WriteStartArray("silos");
        foreach (var silo in status.Silos)
        {
            json.WriteStartObject();
            var row = Row(silo, status.StoreMs);
            for (var i = 0; i < Columns.Length; i++)
            {
                json.WritePropertyName(Columns[i]);
                RowWriter.WriteValue(json, row[i]);
            }

            json.WriteStrings("work", silo.Slots);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteStartArray("lost");
        foreach (var silo in status.Lost)
        {
            json.WriteStartObject();
            json.WriteString("silo", silo.Silo);
            json.WriteString("host", silo.Host);
            json.WriteString("time", FormatTime(silo.Time));
            json.WriteEndObject();
        }

        json.WriteEndArray();
    }
}
