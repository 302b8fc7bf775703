using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The argument and options of commands that read a campaign file.</summary>
internal sealed class CampaignArguments
{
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

    public Option<int?> Paths { get; } = new("--paths") { Description = "Monte Carlo paths per cell", HelpName = "n" };

    public Option<long?> Seed { get; } = new("--seed") { Description = "Random seed", HelpName = "n" };

    public Option<string[]> Cells { get; } = new("--cells")
    {
        Description = "Run only the current configuration and the cells with these settings, as in "
            + "--cells twap.window=30m,1h (repeatable)",
        HelpName = "setting=level",
        AllowMultipleArgumentsPerToken = false,
    };

    public Option<bool> Exhaustive { get; } = new("--exhaustive")
    {
        Description = "Evaluate every cell in full, instead of stopping those that clearly fail",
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
    }

    /// <summary>Reads the campaign and prints its warnings. Throws a usage error that lists all errors.</summary>
    public async Task<Campaign> ReadAsync(ParseResult parsed)
    {
        var source = Open(parsed.GetValue(File)!, parsed.GetCatalog(), parsed.GetValue(Data));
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

        var campaign = await BindAsync(source, overrides);
        var filters = parsed.GetValue(Cells) ?? [];
        if (filters.Length > 0)
        {
            var problems = new DiagnosticBag();
            overrides.AddRange(CellFilter.CreateOverrides(campaign, filters, problems));
            Terminal.WriteWarnings(problems.Warnings);
            campaign = problems.HasErrors ? throw new CommandException(problems) : await BindAsync(source, overrides);
        }

        Terminal.WriteWarnings(campaign.Warnings);
        var overridden = (parsed.GetValue(Set) ?? []).Select(setting => setting.Split('=')[0]).ToHashSet();
        foreach (var axis in campaign.Sweep.Axes.Where(axis => axis.IsSwept && overridden.Contains(axis.Name)))
        {
            Terminal.WriteError($"warning: --set {axis.Name}: SWEPT: the sweep replaces this value in its cells; "
                + $"select levels with --cells {axis.Name}=VALUE, "
                + $"or replace them with --set sweep.{axis.Name}=[VALUE]");
        }

        return campaign;
    }

    /// <summary>Reads a campaign file with the given overrides.</summary>
    public static Task<Campaign> ReadAsync(string path, ComponentCatalog catalog, params string[] overrides) =>
        BindAsync(Open(path, catalog, null), overrides);

    private static CampaignSource Open(string path, ComponentCatalog catalog, string? dataFolder)
    {
        var problems = new DiagnosticBag();
        return CampaignSource.Open(path, ReadBounded(path), catalog, problems, dataFolder)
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

        using var file = isStandardInput ? Console.OpenStandardInput() : System.IO.File.OpenRead(path);
        var bytes = new byte[SpecText.MaxBytes * 4];
        return bytes[..file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
    }
}
