using System.CommandLine;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Storage;

namespace ScenarioGrid.Cli.Arguments;

/// <summary>Options that several verbs share.</summary>
public static class CommonOptions
{
    /// <summary>Formats of output for people and programs.</summary>
    public static readonly string[] Outputs = ["table", "json", "jsonl", "csv"];

    public static Option<string> Runs() => new("--runs")
    {
        Description = "folder of runs",
        HelpName = "folder",
        DefaultValueFactory = _ => DefaultRuns,
    };

    /// <summary>Folder of runs when nothing is said: SCENARIOGRID_RUNS, or runs.</summary>
    public static string DefaultRuns =>
        Environment.GetEnvironmentVariable("SCENARIOGRID_RUNS") is { Length: > 0 } set ? set : "runs";

    public static Option<string> Output(params string[] formats)
    {
        var allowed = formats.Length > 0 ? formats : Outputs;
        var option = new Option<string>("--output", "-o")
        {
            Description = string.Join(", ", allowed[..^1]) + " or " + allowed[^1],
            HelpName = "format",
            DefaultValueFactory = _ => "table",
        };
        option.AcceptOnlyFromAmong(allowed);
        return option;
    }

    public static Option<int> Workers() => new("--workers")
    {
        Description = "compute threads (default: one per core)",
        HelpName = "n",
        DefaultValueFactory = _ => Environment.ProcessorCount,
    };

    public static Option<int> Block() => new("--block")
    {
        Description = "paths stepped together",
        HelpName = "n",
        DefaultValueFactory = _ => ScenarioPlan.DefaultBlockPaths,
    };

    /// <summary>The paths of a block, or exit code 2.</summary>
    public static int CheckBlock(int paths)
    {
        Check(ScenarioPlan.IsValidBlockSize(paths), $"--block must be {ScenarioPlan.BlockSizeRule}");
        return paths;
    }

    /// <summary>The number of workers, or exit code 2.</summary>
    public static int CheckWorkers(int workers)
    {
        Check(workers is >= 1 and <= 1024, "--workers must be between 1 and 1024");
        return workers;
    }

    /// <summary>Ends the command with exit code 2 when the workers would need more memory than there is.</summary>
    public static void CheckMemory(ScenarioPlan plan, int workers)
    {
        var problem = WorkerMemory.CheckBudget(plan, WorkerMemory.GetBudget(workers));
        Check(problem is null, problem!);
    }

    public static void AddTo(Command command, params Option[] options)
    {
        foreach (var option in options)
        {
            command.Options.Add(option);
        }
    }

    public static Option<bool> NoColor() => new("--no-color") { Description = "no colour (also: NO_COLOR)" };

    public static Argument<string> Run()
    {
        var run = new Argument<string>("run")
        {
            Description = "run id, or the beginning of one, or the path of a run folder",
            HelpName = "run",
        };
        run.CompletionSources.Add(_ => RunFolder.ListIds(DefaultRuns));
        return run;
    }

    /// <summary>Opens the run that an id, the beginning of one, or a path names.</summary>
    /// <exception cref="CommandException">There is none, or several.</exception>
    public static async Task<RunFolder> OpenAsync(
        string root, string id, ComponentCatalog catalog, bool isMended = false) =>
        await RunFolder.OpenAsync(Need(root, id), catalog, isMended);

    /// <summary>The folder of the run that an id, the beginning of one, or a path names.</summary>
    /// <exception cref="CommandException">There is none, or several.</exception>
    public static string Need(string root, string id) => Locate(root, id) ?? throw new CommandException(
        ExitCode.NotFound, $"there is no run '{id}' in {root}{Suggestion.Text(id, RunFolder.ListIds(root))}");

    /// <summary>The folder of the run that an id, the beginning of one, or a path names, or null.</summary>
    /// <exception cref="CommandException">There are several.</exception>
    public static string? Locate(string root, string id)
    {
        var isPath = id.Contains('/', StringComparison.Ordinal);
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
            _ => throw new CommandException(ExitCode.NotFound, $"'{id}' may be {string.Join(" or ", found)}"),
        };
    }

    /// <summary>Ends the command with exit code 2 unless the condition holds.</summary>
    public static void Check(bool isOk, string message)
    {
        if (!isOk)
        {
            throw new CommandException(ExitCode.Usage, message);
        }
    }

    /// <summary>A campaign's id on a cluster is a plain file name, perhaps with its owner behind an @.</summary>
    public static void CheckCampaign(string id) => Array.ForEach(id.Split('@', 2), CheckName);

    /// <summary>A run id is a plain file name.</summary>
    public static void CheckName(string? id) =>
        Check(id is null || SafeName.IsValid(id), $"OUTPUT_NAME: '{id}' is no plain name; {SafeName.Rule}");
}
