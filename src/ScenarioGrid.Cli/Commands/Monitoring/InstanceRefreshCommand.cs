using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Commands.Importing;
using ScenarioGrid.Cli.Commands.Inputs;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;

namespace ScenarioGrid.Cli.Commands.Monitoring;

/// <summary>The command <c>instance refresh</c>: imports an instance again, and sets or clears its schedule.</summary>
internal sealed class InstanceRefreshCommand
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly MonitoringArguments _shared = new();

    private readonly Option<string?> _endpoint = new("--endpoint")
    {
        Description = "Name of a JSON-RPC endpoint that the operator has configured",
        HelpName = "name",
    };

    private readonly Option<string?> _kind = new("--kind")
    {
        Description = "Kind of import: aave-v3, morpho-blue, uniswap-v2, uniswap-v3, safe or governor",
        HelpName = "kind",
    };

    private readonly Option<string?> _address = new("--address")
    {
        Description = "Address of the contract",
        HelpName = "address",
    };

    private readonly Option<string?> _every = new("--every")
    {
        Description = "Time between refreshes, such as 30m, 6h or 1d",
        HelpName = "time",
    };

    private readonly Option<string[]> _options = new("--option")
    {
        Description = "Option of 'scenariogrid import' without its dashes, as in --option chain-id=1 (repeatable)",
        HelpName = "name=value",
    };

    private readonly Option<bool> _off = new("--off") { Description = "Clear the schedule and keep the snapshots" };
    private readonly Option<bool> _noWait = new("--no-wait") { Description = "Return before the refresh has ended" };
    private readonly Option<string?> _timeout = TimeoutOption.Create();

    private Option<string?>[] ScheduleOptions => [_endpoint, _kind, _address, _every];

    public static Command Create()
    {
        var refresh = new InstanceRefreshCommand();
        var command = refresh._shared.CreateCommand("refresh",
            "Import an instance from its chain now, and set or clear its schedule.\n\n"
            + "--endpoint, --kind, --address and --every together replace the schedule, and register the instance if "
            + "it is new. Without them the stored import runs once more. The exit code is 1 if the refresh fails.\n\n"
            + "Example: scenariogrid instance refresh aave-ethereum --endpoint mainnet --kind aave-v3 --every 6h "
            + "--address 0x87870Bca3F3fD6335C3F4ce8392D69350B4fA4E2",
            InstanceCommand.Subject);
        CommonOptions.AddTo(
            command, [.. refresh.ScheduleOptions, refresh._options, refresh._off, refresh._noWait, refresh._timeout]);
        command.SetAction(refresh.RunAsync);
        return command;
    }

    /// <summary>Starts one refresh. Setting a schedule starts one only if the schedule is new.</summary>
    private static async Task<InstanceStatus> StartAsync(
        MonitoringConnection connection, string name, RefreshSchedule? schedule)
    {
        var status = schedule is null
            ? null
            : await connection.Registry.SetRefreshAsync(name, schedule, connection.Caller);
        return status is { Refresh.IsPending: true }
            ? status
            : await connection.Registry.RefreshInstanceAsync(name, connection.Caller);
    }

    private async Task<int> RunAsync(ParseResult parsed, CancellationToken stop)
    {
        var name = _shared.GetName(parsed);
        var schedule = ReadSchedule(parsed);
        var timeout = MonitoringArguments.GetDuration(parsed, _timeout);
        var isOff = parsed.GetValue(_off);
        var waits = !isOff && !parsed.GetValue(_noWait);
        CommonOptions.Require(!isOff || schedule is null, "give --off or a schedule, but not both");
        CommonOptions.Require(waits || timeout is null, "--timeout has no effect with --off or --no-wait");
        await using var connection = schedule is null
            ? await _shared.Registry.OpenExistingAsync(parsed, stop)
            : await _shared.Registry.OpenAsync(parsed, stop);
        var status = isOff
            ? await connection.Registry.SetRefreshAsync(name, null, connection.Caller)
            : await StartAsync(connection, name, schedule);
        var start = TimeProvider.System.GetTimestamp();
        while (waits && status.Refresh is { IsPending: true })
        {
            if (TimeProvider.System.GetElapsedTime(start) > timeout)
            {
                throw new CommandException(ExitCode.TimedOut,
                    $"the refresh of {name} has not ended; check it with: scenariogrid instance show {name}");
            }

            new Terminal(noColor: true).ShowProgress(new ProgressUpdate(ProgressPhase.Wait, $"refreshing {name}"));
            await Task.Delay(PollInterval, stop);
            status = await connection.Registry.GetInstanceAsync(name, connection.Caller);
        }

        Terminal.CloseProgress();
        _shared.Print(parsed, status, terminal => InstancePrinter.PrintStatus(status, terminal));
        if (waits && status.Refresh is not { Error: null })
        {
            var reason = status.Refresh?.Error ?? "its schedule was cleared in the meantime";
            throw new CommandException(ExitCode.Failed, $"the refresh of {name} failed: {reason}");
        }

        if (!isOff)
        {
            MonitoringArguments.WarnIfStopped(connection);
        }

        return ExitCode.Ok;
    }

    /// <summary>Returns the schedule on the command line, or null if no part of one is given.</summary>
    private RefreshSchedule? ReadSchedule(ParseResult parsed)
    {
        var options = CommonOptions.ParsePairs(parsed, _options);
        var missing = ScheduleOptions.Where(option => parsed.GetValue(option) is null).ToList();
        if (missing.Count == ScheduleOptions.Length && options.Count == 0)
        {
            return null;
        }

        CommonOptions.Require(
            missing.Count == 0, $"a schedule also needs {string.Join(", ", missing.Select(option => option.Name))}");
        return new RefreshSchedule(
            MonitoringArguments.CheckConfiguredName(parsed.GetValue(_endpoint)!, _endpoint.Name),
            parsed.GetValue(_kind)!,
            ImportSubcommand.ParseAddress(parsed.GetValue(_address)!, _address.Name).ToString(),
            MonitoringArguments.GetDuration(parsed, _every)!.Value.TotalSeconds,
            new Dictionary<string, string>(options, StringComparer.Ordinal));
    }
}
