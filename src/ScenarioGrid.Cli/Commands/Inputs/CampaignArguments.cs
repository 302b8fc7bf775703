using System.CommandLine;
using System.CommandLine.Parsing;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The argument and options of commands that read a campaign file.</summary>
/// <param name="runCluster">The command's own <c>--cluster</c> option, if it runs the campaign on a cluster.</param>
internal sealed class CampaignArguments(Option<string?>? runCluster = null)
{
    public RegistryOptions Registry { get; } = new(runCluster);

    public Argument<string> File { get; } = new("file")
    {
        Description = "Campaign file (YAML), or - for standard input", HelpName = "file",
    };

    public Option<string[]> Set { get; } = new("--set")
    {
        Description = "Override a setting, as in --set vaults.debt='200M USD' (repeatable)",
        HelpName = "name=value",
        AllowMultipleArgumentsPerToken = false,
    };

    public Option<int?> Paths { get; } =
        new("--paths") { Description = "Monte Carlo paths per configuration", HelpName = "n" };

    public Option<long?> Seed { get; } = new("--seed") { Description = "Random seed", HelpName = "n" };

    public Option<string[]> Cells { get; } = new("--cells")
    {
        Description = "Run only the current configuration, the proposal and those with these settings, as in "
            + "--cells twap.window=30m,1h (repeatable)",
        HelpName = "setting=level",
        AllowMultipleArgumentsPerToken = false,
    };

    public Option<bool> Exhaustive { get; } = new("--exhaustive")
    {
        Description = "Evaluate every configuration in full, instead of stopping those that clearly fail",
    };

    public Option<string?> Data { get; } = new("--data")
    {
        Description = "Additional folder from which the campaign may read input files", HelpName = "folder",
    };

    /// <summary>Adds argument and options to a command.</summary>
    public void AddTo(Command command)
    {
        command.Arguments.Add(File);
        command.Options.Add(Set);
        command.Options.Add(Paths);
        command.Options.Add(Seed);
        command.Options.Add(Cells);
        command.Options.Add(Exhaustive);
        command.Options.Add(Data);
        Registry.AddTo(command);
    }

    /// <summary>Reads the campaign and prints its warnings. Throws a usage error that lists all errors.</summary>
    /// <remarks>It connects to the registry only if the campaign refers to a registered instance.</remarks>
    public Task<Campaign> ReadAsync(ParseResult parsed, CancellationToken stop) =>
        ReadAsync(parsed.GetValue(File)!, parsed, stop);

    /// <summary>Reads the campaign for a command that has its own argument for the file.</summary>
    public async Task<Campaign> ReadAsync(string path, ParseResult parsed, CancellationToken stop)
    {
        var source = Open(path, parsed.GetCatalog(), parsed.GetValue(Data));
        var overrides = GetOverrides(parsed);
        if (!await ResolveAsync(source, overrides, Registry, parsed, stop) && Registry.FindGiven(parsed) is { } option)
        {
            Terminal.WriteError($"warning: {option} has no effect, because it only selects where registered instances "
                + "are looked up, and the campaign has no 'from:'");
        }

        return await SelectCellsAsync(parsed, source, overrides);
    }

    /// <summary>Returns a command with the arguments of this command line, but another number of paths.</summary>
    public string FormatCommand(string command, ParseResult parsed, int paths)
    {
        var tokens = parsed.Tokens.Where(token => token.Type != TokenType.Command).Select(t => t.Value).ToList();

        // The workers of a plan may be those of a cluster.
        string[] replaced = parsed.CommandResult.Command.Name == command ? [Paths.Name] : [Paths.Name, "--workers"];
        foreach (var index in replaced.Select(name => tokens.IndexOf(name)).Where(index => index >= 0))
        {
            tokens.RemoveRange(index, 2);
        }

        return ShellCommand.Format([command, .. tokens, Paths.Name, FormattableString.Invariant($"{paths}")]);
    }

    /// <summary>Prints the command that runs a campaign with enough paths, if it has a warning about them.</summary>
    public void SuggestEnoughPaths(ParseResult parsed, Campaign campaign)
    {
        if (campaign.Warnings.Any(warning => warning.Code == "PATHS")
            && PathCountChecks.GetFewestPaths(campaign)
                is <= RequiredSampleSize.MaxPaths and var fewest)
        {
            var paths = (int)fewest;
            Terminal.WriteError($"run it with the fewest paths that can pass: {FormatCommand("run", parsed, paths)}");
        }
    }

    /// <summary>Validates the campaign, and returns a self-contained text that keeps its <c>from:</c> references.
    /// </summary>
    public async Task<(Campaign Campaign, CampaignText Template)> ReadTemplateAsync(
        ParseResult parsed, MonitoringConnection connection)
    {
        var source = Open(parsed.GetValue(File)!, parsed.GetCatalog(), parsed.GetValue(Data));
        var overrides = GetOverrides(parsed);
        await ResolveAsync(source, overrides, connection);
        var campaign = await SelectCellsAsync(parsed, source, overrides);
        var problems = new DiagnosticBag();
        return (campaign, source.CreateTemplate(overrides, problems) ?? throw new CommandException(problems));
    }

    /// <summary>Reads a campaign file that has no <c>from:</c> references, with the given overrides.</summary>
    public static Task<Campaign> ReadAsync(string path, ComponentCatalog catalog, params string[] overrides) =>
        BindAsync(Open(path, catalog, null), overrides);

    /// <summary>Reads a campaign file without overrides, and looks up the instances that it refers to.</summary>
    public static async Task<Campaign> ReadAsync(
        string path, RegistryOptions registry, ParseResult parsed, CancellationToken stop)
    {
        var source = Open(path, parsed.GetCatalog(), null);
        await ResolveAsync(source, [], registry, parsed, stop);
        return await BindAsync(source, []);
    }

    /// <summary>Looks up the registered instances of a campaign. Returns false if it refers to none.</summary>
    private static async Task<bool> ResolveAsync(
        CampaignSource source, List<string> overrides, RegistryOptions registry, ParseResult parsed,
        CancellationToken stop)
    {
        if (!source.HasReferences(overrides))
        {
            return false;
        }

        // Without a registry, binding reports each reference with its line.
        await using var connection = await registry.FindAsync(parsed, stop);
        if (connection is not null)
        {
            await ResolveAsync(source, overrides, connection);
        }

        return true;
    }

    private static async Task ResolveAsync(
        CampaignSource source, List<string> overrides, MonitoringConnection connection)
    {
        var instances = new RegistrySource(connection.Registry, connection.Caller);
        await source.ResolveAsync(overrides, instances);
        foreach (var snapshot in instances.Snapshots)
        {
            Terminal.WriteError(
                $"{snapshot.Instance} from {connection.Address}: {InstancePrinter.Describe(snapshot.Summary)}");
        }
    }

    /// <summary>Returns the overrides that the options imply, except those of <c>--cells</c>.</summary>
    public List<string> GetOverrides(ParseResult parsed)
    {
        var overrides = (parsed.GetValue(Set) ?? []).ToList();
        if (parsed.GetValue(Paths) is { } paths)
        {
            overrides.Add(FormattableString.Invariant($"paths={paths}"));
        }

        if (parsed.GetValue(Seed) is { } seed)
        {
            overrides.Add(FormattableString.Invariant($"seed={seed}"));
        }

        if (parsed.GetValue(Exhaustive))
        {
            overrides.Add("exhaustive=true");
        }

        return overrides;
    }

    /// <summary>Binds the campaign, adds the overrides that <c>--cells</c> implies, and prints the warnings.</summary>
    private async Task<Campaign> SelectCellsAsync(ParseResult parsed, CampaignSource source, List<string> overrides)
    {
        var campaign = await BindAsync(source, overrides);
        var filters = parsed.GetValue(Cells) ?? [];
        if (filters.Length > 0)
        {
            var problems = new DiagnosticBag();
            overrides.AddRange(CellFilter.CreateOverrides(campaign, filters, problems));
            campaign = problems.HasErrors ? throw new CommandException(problems) : await BindAsync(source, overrides);
        }

        Terminal.WriteWarnings(campaign.Warnings);
        var overridden = (parsed.GetValue(Set) ?? []).Select(setting => setting.Split('=')[0]).ToHashSet();
        overridden.ExceptWith(overridden.Count > 0 ? campaign.ListProposedKeys() : []);
        bool IsReplaced(Axis axis) => axis.Unit != Axis.MultipleUnit
            && axis.Members.Any(member => overridden.Any(name => NamePattern.Covers(name, member.Name)));
        foreach (var axis in campaign.Sweep.Axes.Where(axis => axis.IsSwept && IsReplaced(axis)))
        {
            Terminal.WriteError($"warning: --set {axis.Name}: SWEPT: the sweep replaces this value; "
                + $"select levels with {ShellCommand.Option("--cells", axis.Name, "VALUE")}, "
                + $"or replace them with --set sweep.{axis.Name}=[VALUE]");
        }

        return campaign;
    }

    private static CampaignSource Open(string path, ComponentCatalog catalog, string? dataFolder)
    {
        var problems = new DiagnosticBag();
        return CampaignSource.Open(path, ReadBounded(path), catalog, problems, dataFolder, UserCache.Open("tables"))
            ?? throw new CommandException(problems);
    }

    /// <summary>
    /// Builds the campaign from its source on a pool thread, because reading its input files can take seconds.
    /// </summary>
    private static async Task<Campaign> BindAsync(CampaignSource source, IReadOnlyList<string> overrides)
    {
        var problems = new DiagnosticBag();
        return await Task.Run(() => source.Bind(overrides, problems)) ?? throw new CommandException(problems);
    }

    /// <summary>Reads a file, up to four times the size limit, so that the parser can report the excess.</summary>
    internal static byte[] ReadBounded(string path)
    {
        var isStandardInput = path == "-";
        if (!isStandardInput && !System.IO.File.Exists(path))
        {
            throw new CommandException(ExitCode.Usage, $"there is no file {path}");
        }

        if (!isStandardInput && new FileInfo(path).Length == 0)
        {
            // Pipes and devices also report a length of 0, and reading them could block forever.
            return path.StartsWith("/dev/", StringComparison.Ordinal)
                ? throw new CommandException(
                    ExitCode.Usage, $"{path} is not a regular file; write - to read from standard input")
                : [];
        }

        using var file = isStandardInput ? Console.OpenStandardInput() : BoundedFile.OpenShared(path);
        var bytes = new byte[SpecText.MaxBytes * 4];
        return bytes[..file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
    }
}
