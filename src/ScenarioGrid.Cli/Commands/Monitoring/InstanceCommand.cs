using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Inputs.Positions;
using ScenarioGrid.Web.Pages.Monitors;

namespace ScenarioGrid.Cli.Commands.Monitoring;

/// <summary>The <c>instance</c> command, whose subcommands manage registered protocols, venues and bridges.</summary>
internal static class InstanceCommand
{
    /// <summary>The description of the argument that names an instance.</summary>
    public const string Subject = "Name of the registered instance; an operator may write OWNER:NAME";

    public static Command Create() =>
        new("instance", "Keep snapshots of live protocols, venues and bridges.\n\n"
            + "A campaign refers to a registered instance with 'aave: {from: aave-ethereum}'.")
        {
            CreatePush(),
            InstanceRefreshCommand.Create(),
            CreateList(),
            CreateShow(),
            CreateExposure(),
            CreateDiff(),
            new MonitoringArguments().CreateRemoveCommand(
                "Delete an instance that no monitor uses, with its snapshots.", Subject, "its snapshots",
                (connection, name) => connection.Registry.RemoveInstanceAsync(name, connection.Caller)),
        };

    private static Command CreatePush()
    {
        var shared = new MonitoringArguments();
        var path = new Argument<string>("folder|file") { Description = "Folder of an import, or a YAML file" };
        var instance = new Option<string?>("--instance")
        {
            Description = "Instance of the file to store, if it has several",
            HelpName = "name",
        };
        var time = new Option<string?>("--time")
        {
            Description = "Time that the data describes, such as 2026-03-01T12:00Z, or now. It is required unless the "
                + "data comes from an import",
            HelpName = "time",
        };
        var set = new Option<string[]>("--set")
        {
            Description = "Override a parameter, as in --set lending.positions.rows=256 (repeatable)",
            HelpName = "name=value",
        };
        var chain = CreateLink("--chain", "name", "Chain of the instance, such as arbitrum");
        var asset = CreateLink("--asset", "symbol", "Asset that a venue trades or a bridge backs");
        var quote = CreateLink("--quote", "symbol", "Asset that sellers receive at a venue");
        var command = shared.CreateCommand("push", "Store a snapshot, and register the instance if it is new.\n\n"
            + "Example: scenariogrid instance push aave-ethereum aave-v3", Subject);
        command.Arguments.Add(path);
        CommonOptions.AddTo(command, instance, time, set, chain, asset, quote);
        command.SetAction(async (parsed, stop) =>
        {
            var name = shared.GetName(parsed);
            var source = parsed.GetRequiredValue(path);
            CommonOptions.Require(Path.Exists(source), $"there is no file or folder {source}");
            var options = new SnapshotFileOptions
            {
                Instance = parsed.GetValue(instance),
                DataTime = ParseDataTime(parsed.GetValue(time)),
                Overrides = parsed.GetValue(set) ?? [],
            };
            var snapshot = SnapshotFiles.Read(source, parsed.GetCatalog(), options);
            var content = snapshot.Content with
            {
                Chain = parsed.GetValue(chain),
                Asset = parsed.GetValue(asset) ?? snapshot.Content.Asset,
                QuoteAsset = parsed.GetValue(quote) ?? snapshot.Content.QuoteAsset,
            };
            var imported = snapshot.Content.QuoteAsset;
            CommonOptions.Require(imported is null || !AssetSymbols.IsSameOrWrapped(imported, content.Asset ?? "")
                || content.Asset == snapshot.Content.Asset,
                $"--asset cannot reverse an imported pool; import it again with --quote {snapshot.Content.Asset}");
            snapshot = snapshot with { Content = content };
            await using var connection = await shared.Registry.OpenAsync(parsed, stop);
            var pushed = await SnapshotTransfer.PushAsync(connection.Registry, name, snapshot, connection.Caller);
            var outcome = pushed.IsNewVersion ? "stored" : "unchanged";
            shared.Print(parsed, pushed, _ => Terminal.WriteLine(
                $"{name} {outcome} in {connection.Address}: {InstancePrinter.Describe(pushed.Snapshot)}"));
            await WarnAsync(name, snapshot, connection);
            return ExitCode.Ok;
        });
        return command;
    }

    /// <summary>Reports what a pushed snapshot omits, and the venues of a router that are missing.</summary>
    private static async Task WarnAsync(string name, PreparedSnapshot snapshot, MonitoringConnection connection)
    {
        Array.ForEach(snapshot.Content.Warnings ?? [], warning => Terminal.WriteError($"warning: {warning}"));
        if (snapshot.OmittedSlots.Count > 0)
        {
            var slots = string.Join(", ", snapshot.OmittedSlots);
            Terminal.WriteError($"note: a snapshot stores no connections, so a campaign that uses it sets {slots}");
        }

        if (snapshot.Content.Venues is not null)
        {
            var status = await connection.Registry.GetInstanceAsync(name, connection.Caller);
            var split = await SplitBlock.ReadAsync(connection.Registry, status, sale: null, connection.Caller);
            foreach (var venue in (split?.Venues ?? []).Where(venue => venue.Problem is not null))
            {
                Terminal.WriteError($"warning: the venue {venue.Name}: {venue.Problem}");
            }
        }
    }

    private static Option<string?> CreateLink(string name, string value, string description) => new(name)
    {
        Description = $"{description} (default: that of the import or of the previous snapshot)",
        HelpName = value,
    };

    /// <summary>Parses <c>--time</c>. It has no default, because a guess could make old data look fresh.</summary>
    private static DateTimeOffset? ParseDataTime(string? text) => text switch
    {
        null => null,
        "now" => DateTimeOffset.UtcNow,
        _ => CommonOptions.ParseTime(text, "--time"),
    };

    private static Command CreateList()
    {
        var shared = new MonitoringArguments();
        var command = shared.CreateCommand("list", "List the registered instances and the age of their data.", null);
        command.SetAction(async (parsed, stop) =>
        {
            await using var connection = await shared.Registry.FindAsync(parsed, stop);
            var instances = connection is null ? [] : await connection.Registry.ListInstancesAsync(connection.Caller);
            shared.Print(parsed, instances, terminal => InstancePrinter.PrintList(instances, terminal));
            return ExitCode.Ok;
        });
        return command;
    }

    private static Command CreateShow()
    {
        var shared = new MonitoringArguments();
        var version = new Option<int?>("--version")
        {
            Description = "Version to show (default: the latest)",
            HelpName = "n",
        };
        var sale = new Option<string?>("--sale")
        {
            Description = "Size of the sale that a router splits, such as 2.5M (default: sizes from 10k to 100M)",
            HelpName = "usd",
        };
        var command = shared.CreateCommand("show",
            "Show a protocol's exposure, a venue's depth, a router's split, or a bridge's attack routes.", Subject);
        CommonOptions.AddTo(command, version, sale);
        command.SetAction(async (parsed, stop) =>
        {
            var name = shared.GetName(parsed);
            await using var connection = await shared.Registry.OpenExistingAsync(parsed, stop);
            var registry = connection.Registry;
            var caller = connection.Caller;
            var status = await registry.GetInstanceAsync(name, caller);
            var details = new InstanceDetails(status, await registry.ListSnapshotsAsync(name, null, caller));
            if ((parsed.GetValue(version) ?? status.Latest?.Version) is { } number)
            {
                details = details with
                {
                    Snapshot = await registry.GetSnapshotAsync(name, new SnapshotSelector(number), caller),
                    Answers = await registry.GetAnswersAsync(name, number, caller),
                    Split = await SplitBlock.ReadAsync(registry, status, parsed.GetValue(sale), caller),
                };
            }

            shared.Print(parsed, details, terminal => InstancePrinter.Print(details, terminal));
            return ExitCode.Ok;
        });
        return command;
    }

    private static Command CreateExposure()
    {
        var shared = new MonitoringArguments();
        var command = shared.CreateCommand("exposure",
            "Show which instances are exposed to an asset or a bridge.\n\n"
            + "Example: scenariogrid instance exposure rsETH",
            "Symbol of an asset, or name of a bridge; an operator may write OWNER:NAME");
        command.SetAction(async (parsed, stop) =>
        {
            var subject = shared.GetName(parsed);
            await using var connection = await shared.Registry.OpenExistingAsync(parsed, stop);
            var exposure = await connection.Registry.GetExposureAsync(subject, connection.Caller);
            shared.Print(parsed, exposure, terminal => InstancePrinter.PrintExposure(exposure, terminal));
            return ExitCode.Ok;
        });
        return command;
    }

    private static Command CreateDiff()
    {
        var shared = new MonitoringArguments();
        var from = new Argument<int?>("from")
        {
            Description = "First version (default: the one before the latest)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var to = new Argument<int?>("to")
        {
            Description = "Second version (default: the latest)",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = shared.CreateCommand("diff", "Show what changed between two versions.\n\n"
            + "Example: scenariogrid instance diff aave-ethereum 3 7", Subject);
        command.Arguments.Add(from);
        command.Arguments.Add(to);
        command.SetAction(async (parsed, stop) =>
        {
            var name = shared.GetName(parsed);
            await using var connection = await shared.Registry.OpenExistingAsync(parsed, stop);
            var diff = await connection.Registry.DiffSnapshotsAsync(
                name, parsed.GetValue(from), parsed.GetValue(to), connection.Caller);
            shared.Print(parsed, diff, terminal => InstancePrinter.PrintDiff(diff, terminal));
            return ExitCode.Ok;
        });
        return command;
    }
}
