using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Starters.Systems;

namespace ScenarioGrid.Grains.Snapshots;

/// <summary>The snapshots from which the campaign of a system is written.</summary>
/// <param name="catalog">The component kinds.</param>
public sealed class SystemSnapshots(ComponentCatalog catalog)
{
    private readonly List<SystemMember> _members = [];
    private readonly List<(string Name, SnapshotContent Content)> _imported = [];
    private readonly HashSet<string> _registered = [];

    /// <summary>The tables that <see cref="FormatImported"/> refers to.</summary>
    public TableSet ImportedTables { get; private set; } = TableSet.Empty;

    /// <summary>Adds the latest snapshot of a registered instance, which the campaign then follows.</summary>
    /// <remarks>A router brings its venues.</remarks>
    /// <exception cref="GridException">The snapshot cannot be read.</exception>
    public async Task AddRegisteredAsync(IRegistryService registry, string name, Caller caller)
    {
        if (!_registered.Add(name))
        {
            return;
        }

        var snapshot = await registry.GetSnapshotAsync(name, SnapshotSelector.Latest, caller);
        foreach (var venue in RegistrySource.ListVenues(name, snapshot.Content))
        {
            await AddRegisteredAsync(registry, venue, caller);
        }

        var tables = await SnapshotTransfer.DownloadAsync(registry, name, snapshot.Content, caller);
        _members.Add(Read(snapshot.Instance, new PreparedSnapshot(snapshot.Content, tables), name));
    }

    /// <summary>Adds all instances in the folder of an import, and names them after the folder.</summary>
    /// <exception cref="CampaignException">A file is invalid.</exception>
    /// <exception cref="GridException">INVALID.</exception>
    public void AddImport(string folder)
    {
        var stem = new DirectoryInfo(folder).Name;
        var instances = SnapshotFiles.ListImported(folder);
        foreach (var (index, instance) in instances.DefaultIfEmpty().Index())
        {
            var snapshot = SnapshotFiles.Read(folder, catalog, new SnapshotFileOptions { Instance = instance });
            var member = Read(index == 0 ? stem : $"{stem}-{instance}", snapshot, registeredName: null);
            if (index > 0 && _members.Exists(member.IsSamePool))
            {
                // Lenders that were imported with the same venue share it.
                continue;
            }

            _members.Add(member);
            _imported.Add((member.Name, snapshot.Content));
            try
            {
                ImportedTables = new TableSet(ImportedTables.All.Concat(snapshot.Tables.All));
            }
            catch (TableException e)
            {
                throw SnapshotRules.Invalid(e.Message);
            }
        }
    }

    /// <summary>Matches the assets of the snapshots. Returns null after adding a sentence for each error.</summary>
    /// <param name="follows">The bridged token on which each symbol is a claim, or the symbol itself.</param>
    /// <param name="errors">The collector of errors.</param>
    public CoupledSystem? Couple(IReadOnlyDictionary<string, string> follows, List<string> errors) =>
        CoupledSystem.Create(_members, follows, errors);

    /// <summary>Returns the text of <see cref="SystemCampaign.InstancesFile"/>, or null without an import.</summary>
    public string? FormatImported()
    {
        var description = string.Join(' ', _imported.Select(item => $"{item.Name}: {item.Content.Description}"));
        var warnings = _imported.SelectMany(item => item.Content.Warnings ?? [], (item, w) => $"{item.Name}: {w}");
        var instances = _imported.Select(
            item => $"    {item.Name}:\n      {item.Content.Definition.TrimEnd().ReplaceLineEndings("\n      ")}\n");
        return _imported.Count == 0 ? null : $"""
            # Copies of imported instances. To use later imports, repeat 'init' and replace this file and the tables.
            description: {YamlText.Quote(description)}
            warnings: [{string.Join(", ", warnings.Select(YamlText.Quote))}]
            scenario:
              instances:
            {string.Concat(instances)}
            """.ReplaceLineEndings("\n");
    }

    private SystemMember Read(string name, PreparedSnapshot snapshot, string? registeredName)
    {
        static string Derive(string name) => InstanceNames.Derive(name, "instance-");
        name = Derive(name);
        var instance = SnapshotRules.Bind(snapshot.Content, snapshot.Tables, catalog);
        InstanceLinks.Check(snapshot.Content, SnapshotRules.GetCategory(instance.Kind));
        var links = InstanceLinks.From(snapshot.Content);
        return new SystemMember(name, links.Chain, instance)
        {
            RegisteredName = registeredName,
            Asset = links.Asset,
            QuoteAsset = links.QuoteAsset,
            Addresses = snapshot.Content.Addresses ?? [],
            Venues = Array.ConvertAll(snapshot.Content.Venues ?? [], Derive),
        };
    }
}
