using System.CommandLine;
using ScenarioGrid.Cli.Arguments;
using ScenarioGrid.Cli.Connection;
using ScenarioGrid.Cli.Output;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Grains.Snapshots;
using ScenarioGrid.Starters.Systems;

namespace ScenarioGrid.Cli.Commands.Inputs;

/// <summary>The options that name the registered instances and the imports of a system.</summary>
internal sealed class SystemInput
{
    private readonly RegistryOptions _registry = new();

    private readonly Option<string[]> _from = new("--from")
    {
        Description = "Registered instances, in which * matches any text, or folders of imports, written with a slash",
        HelpName = "name|folder",
        AllowMultipleArgumentsPerToken = true,
        Arity = ArgumentArity.OneOrMore,
    };

    private readonly Option<string[]> _follows = new("--follows")
    {
        Description = "With --from, the bridged token with which an asset fails, such as agETH=rsETH, or the asset "
            + "itself for a price of its own; repeatable",
        HelpName = "asset=token",
    };

    private readonly Option<string[]> _crises = new("--crisis")
    {
        Description = "With --from, a crisis of the library to add as a named case, such as october-2025; repeatable",
        HelpName = "name",
    };

    private readonly Option<string[]> _covers = new("--covers")
    {
        Description = "With --from, the protocols that an insurance fund covers, such as umbrella=aave,spark; "
            + "repeatable",
        HelpName = "fund=names",
    };

    public void AddTo(Command command)
    {
        command.Options.Add(_from);
        command.Options.Add(_follows);
        _crises.CompletionSources.Add(_ => CrisisLibrary.All.Select(crisis => crisis.Name));
        command.Options.Add(_crises);
        command.Options.Add(_covers);
        _registry.AddTo(command);
    }

    /// <summary>Returns whether a system is named, and rejects options that would have no effect.</summary>
    public bool IsGiven(ParseResult parsed)
    {
        var option = _registry.FindGiven(parsed);
        CommonOptions.Require(option is null || HasNames(parsed), $"{option} needs --from with a registered instance");
        var isGiven = GetSources(parsed).Length > 0;
        CommonOptions.Require(isGiven || parsed.GetResult(_follows) is null,
            "--follows needs --from; for a single book, use the column 'follows' in its file of assets");
        foreach (var other in new[] { _crises, _covers })
        {
            CommonOptions.Require(isGiven || parsed.GetResult(other) is null, $"{other.Name} needs --from");
        }

        return isGiven;
    }

    /// <summary>Returns the token that each named asset follows.</summary>
    public Dictionary<string, string> ReadFollows(ParseResult parsed) => CommonOptions.ParsePairs(parsed, _follows);

    /// <summary>Returns the crises to add, and the protocols that each fund covers.</summary>
    public SystemQuestion ReadQuestion(ParseResult parsed) => new()
    {
        Crises = [.. (parsed.GetValue(_crises) ?? []).Distinct().Select(FindCrisis)],
        Covers = CommonOptions.ParsePairs(parsed, _covers)
            .ToDictionary(pair => pair.Key, pair => pair.Value.Split(',', StringSplitOptions.TrimEntries)),
    };

    /// <summary>Connects to the registry, or returns null if only folders are named.</summary>
    public async Task<MonitoringConnection?> ConnectAsync(ParseResult parsed, CancellationToken stop) =>
        HasNames(parsed) ? await _registry.OpenExistingAsync(parsed, stop) : null;

    /// <summary>Reads the snapshots of the folders and of the registered instances.</summary>
    public async Task<SystemSnapshots> ReadAsync(ParseResult parsed, MonitoringConnection? connection)
    {
        var sources = GetSources(parsed).ToLookup(IsFolder);
        var names = connection is null ? [] : await ExpandAsync(sources[false], connection);
        CommonOptions.Require(names.Count + sources[true].Count() <= InstanceReferences.MaxReferences,
            $"--from takes at most {InstanceReferences.MaxReferences} instances and folders");

        var snapshots = new SystemSnapshots(parsed.GetCatalog());
        foreach (var folder in sources[true])
        {
            CommonOptions.Require(Directory.Exists(folder) && SnapshotFiles.IsImport(folder),
                $"--from: {folder} is not the folder of an import; register other data with 'instance push'");
            snapshots.AddImport(folder);
        }

        foreach (var name in names)
        {
            await snapshots.AddRegisteredAsync(connection!.Registry, name, connection.Caller);
        }

        return snapshots;
    }

    private static Crisis FindCrisis(string name)
    {
        var known = CrisisLibrary.All.Select(crisis => crisis.Name).ToList();
        return CrisisLibrary.Find(name) ?? throw new CommandException(ExitCode.Usage, "--crisis: there is no crisis "
            + $"{Diagnostic.Quote(name)}{Suggestion.Text(name, known)} (known: {string.Join(", ", known)})");
    }

    private static bool IsFolder(string source) => source.AsSpan().ContainsAny('/', '\\');

    /// <summary>Replaces each pattern by the names that it matches.</summary>
    private static async Task<List<string>> ExpandAsync(IEnumerable<string> patterns, MonitoringConnection connection)
    {
        var known = await connection.Registry.ListInstancesAsync(connection.Caller);
        var names = new List<string>();
        foreach (var pattern in patterns)
        {
            var matches = await InstancePatterns.MatchAsync(pattern, known, connection.Registry, connection.Caller);
            CommonOptions.Require(matches.Count > 0, $"--from: no registered instance matches '{pattern}'; "
                + $"'instance list' shows the names, another user's is OWNER:NAME, and a folder is ./{pattern}");
            names.AddRange(matches);
        }

        return [.. names.Distinct()];
    }

    private string[] GetSources(ParseResult parsed) => parsed.GetValue(_from) ?? [];

    private bool HasNames(ParseResult parsed) => !GetSources(parsed).All(IsFolder);
}
