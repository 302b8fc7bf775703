using ScenarioGrid.Engine.Campaigns;

namespace ScenarioGrid.Engine.Loading;

/// <summary>The snapshots that the references of one campaign select, or the reasons why there are none.</summary>
internal sealed class FetchedSnapshots
{
    private readonly Dictionary<InstanceReference, ResolvedInstance> _resolved = [];
    private readonly Dictionary<InstanceReference, string> _errors = [];

    /// <summary>The tables of all snapshots.</summary>
    public TableSet Tables { get; private set; } = TableSet.Empty;

    /// <summary>The message for a limit that the references exceed together, or null.</summary>
    public string? LimitError { get; private set; }

    public ResolvedInstance? Find(InstanceReference reference) => _resolved.GetValueOrDefault(reference);

    public string? FindError(InstanceReference reference) => _errors.GetValueOrDefault(reference);

    /// <summary>Reads those of a campaign's distinct references that have not been read yet.</summary>
    public async Task FetchAsync(InstanceReference[] references, IInstanceSource source)
    {
        if (references.Length > InstanceReferences.MaxReferences)
        {
            LimitError = $"the campaign has {references.Length} different references to registered instances; "
                + $"use at most {InstanceReferences.MaxReferences}";
        }

        var unread = references.Except(_resolved.Keys).Except(_errors.Keys).ToList();
        foreach (var reference in unread.TakeWhile(_ => LimitError is null))
        {
            try
            {
                // The set keeps the first copy of each table and checks the total size.
                var snapshot = await source.ResolveAsync(reference);
                Tables = new TableSet(Tables.All.Concat(snapshot.Tables.All));
                var shared = snapshot.Tables.All.Select(table => Tables.Find(table.Hash)!);
                _resolved[reference] = snapshot with { Tables = new TableSet(shared) };
            }
            catch (TableException e)
            {
                LimitError = e.Message;
            }
            catch (UnresolvedInstanceException e)
            {
                _errors[reference] = e.Message;
            }
        }
    }
}
