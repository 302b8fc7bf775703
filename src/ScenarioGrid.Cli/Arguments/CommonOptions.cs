using System.CommandLine;
using System.Globalization;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>Options, arguments and checks that several commands share.</summary>
internal static class CommonOptions
{
    /// <summary>The environment variable that names the folder of runs.</summary>
    public const string RunsVariable = "SCENARIOGRID_RUNS";

    /// <summary>The output formats.</summary>
    public static readonly string[] Outputs = ["table", "json", "jsonl", "csv"];

    private static readonly string[] TimeFormats = ["yyyy-MM-dd", "yyyy-MM-ddTHH:mmK", "yyyy-MM-ddTHH:mm:ssK"];

    public static Option<string> Runs() => new("--runs")
    {
        Description = "Folder that contains the runs",
        HelpName = "folder",
        DefaultValueFactory = _ => DefaultRuns,
    };

    /// <summary>The default folder of runs: SCENARIOGRID_RUNS if it is set, otherwise <c>runs</c>.</summary>
    public static string DefaultRuns =>
        Environment.GetEnvironmentVariable(RunsVariable) is { Length: > 0 } folder ? folder : "runs";

    public static Option<string> Output(params string[] formats)
    {
        var allowed = formats.Length > 0 ? formats : Outputs;
        var option = new Option<string>("--output", "-o")
        {
            Description = "Output format",
            DefaultValueFactory = _ => "table",
        };
        option.AcceptOnlyFromAmong(allowed);
        return option;
    }

    public static Option<int> Workers() => new("--workers")
    {
        Description = "Number of compute threads, by default one per core",
        HelpName = "n",
        DefaultValueFactory = _ => Environment.ProcessorCount,
    };

    public static Option<int> Block() => new("--block")
    {
        Description = "Number of paths that are simulated together as one block",
        HelpName = "n",
        DefaultValueFactory = _ => ScenarioPlan.DefaultBlockPaths,
    };

    /// <summary>Returns the block size if it is valid, and throws a usage error otherwise.</summary>
    public static int CheckBlock(int paths)
    {
        Require(ScenarioPlan.IsValidBlockSize(paths), $"--block must be {ScenarioPlan.BlockSizeRule}");
        return paths;
    }

    /// <summary>Returns the number of workers if it is valid, and throws a usage error otherwise.</summary>
    public static int CheckWorkers(int workers, int max = 1024)
    {
        Require(workers >= 1 && workers <= max, $"--workers must be between 1 and {max}");
        return workers;
    }

    /// <summary>Throws a usage error if the workers need more memory than is available.</summary>
    public static void CheckMemory(ScenarioPlan plan, int workers)
    {
        var problem = WorkerMemory.CheckBudget(plan, WorkerMemory.GetBudget(workers));
        Require(problem is null, problem!);
    }

    public static void AddTo(Command command, params Option[] options)
    {
        foreach (var option in options)
        {
            command.Options.Add(option);
        }
    }

    public static Option<bool> NoColor() =>
        new("--no-color") { Description = "Turn colours off, as the variable NO_COLOR does" };

    public static Argument<string> Run()
    {
        var run = new Argument<string>("run")
        {
            Description = "Run id, a unique prefix of it, or the path of a run folder",
            HelpName = "run",
        };
        run.CompletionSources.Add(_ => RunFolder.ListIds(DefaultRuns));
        return run;
    }

    /// <summary>Opens a run, given its id, a unique prefix of the id, or its path.</summary>
    /// <exception cref="CommandException">No run matches, or several do.</exception>
    public static async Task<RunFolder> OpenAsync(
        string root, string id, ComponentCatalog catalog, bool repair = false) =>
        await RunFolder.OpenAsync(GetRunPath(root, id), catalog, repair);

    /// <summary>Returns the folder of a run, given its id, a unique prefix of the id, or its path.</summary>
    /// <exception cref="CommandException">No run matches, or several do.</exception>
    public static string GetRunPath(string root, string id) => FindRunPath(root, id) ?? throw new CommandException(
        ExitCode.NotFound, $"there is no run '{id}' in {root}{Suggestion.Text(id, RunFolder.ListIds(root))}");

    /// <summary>Returns the folder of a run like <see cref="GetRunPath"/>, or null if no run matches.</summary>
    /// <exception cref="CommandException">Several runs match.</exception>
    public static string? FindRunPath(string root, string id)
    {
        var isPath = IsPath(id);
        if (id.Length > 0 && !isPath && Directory.Exists(Path.Combine(root, id)))
        {
            return Path.Combine(root, id);
        }

        if (isPath && Directory.Exists(id))
        {
            return id;
        }

        var found = RunFolder.ListIds(root).Where(a => a.StartsWith(id, StringComparison.Ordinal)).ToList();
        return found.Count switch
        {
            1 => Path.Combine(root, found[0]),
            0 => null,
            _ => throw new CommandException(
                ExitCode.NotFound, $"'{id}' is ambiguous; use {string.Join(" or ", found)}"),
        };
    }

    /// <summary>Returns the end of a message that suggests the id which a user may have meant, or nothing.</summary>
    public static string SuggestId(string given, IReadOnlyList<string> ids) =>
        ids.FirstOrDefault(id => id.StartsWith(given, StringComparison.Ordinal)) is { } longer
            ? $"; write the complete id, such as '{longer}'"
            : Suggestion.Text(given, ids);

    /// <summary>Returns true if an argument is the path of a run rather than its id.</summary>
    public static bool IsPath(string run) => Path.GetFileName(run) != run;

    /// <summary>Parses a date or a time, which is in UTC unless it has an offset.</summary>
    public static DateTimeOffset ParseTime(string text, string option)
    {
        var isValid = DateTimeOffset.TryParseExact(
            text, TimeFormats, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time);
        Require(isValid, $"{option} must be a date or a time, such as 2025-01-31 or 2025-01-31T12:00Z");
        return time;
    }

    /// <summary>Parses the values of a repeatable option that have the form <c>name=value</c>.</summary>
    public static Dictionary<string, string> ParsePairs(ParseResult parsed, Option<string[]> option)
    {
        var pairs = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        foreach (var parts in (parsed.GetValue(option) ?? []).Select(text => text.Split('=', 2)))
        {
            Require(parts is [{ Length: > 0 }, { Length: > 0 }],
                $"write {option.Name} {option.HelpName!.ToUpperInvariant()}");
            Require(pairs.TryAdd(parts[0], parts[1]), $"{option.Name} names '{parts[0]}' twice");
        }

        return pairs;
    }

    /// <summary>Throws a usage error (exit code 2) unless the condition holds.</summary>
    public static void Require(bool condition, string message)
    {
        if (!condition)
        {
            throw new CommandException(ExitCode.Usage, message);
        }
    }

    /// <summary>Parses a share that is written as 0.05 or 5%. Returns NaN for any other text.</summary>
    public static double ParseShare(string text)
    {
        var isPercentage = text.EndsWith('%');
        var digits = isPercentage ? text[..^1] : text;
        if (!double.TryParse(digits, NumberStyles.Float, CultureInfo.InvariantCulture, out var number))
        {
            return double.NaN;
        }

        return isPercentage ? number / 100 : number;
    }

    /// <summary>
    /// Checks the id of a campaign on a cluster: a safe file name, optionally followed by @ and the owner.
    /// </summary>
    public static void CheckCampaign(string id) => Array.ForEach(id.Split('@', 2), CheckName);

    /// <summary>Checks that an id is safe to use as a file name.</summary>
    public static void CheckName(string? id) =>
        Require(id is null || SafeName.IsValid(id), $"OUTPUT_NAME: '{id}' is not a valid name; {SafeName.Rule}");
}
