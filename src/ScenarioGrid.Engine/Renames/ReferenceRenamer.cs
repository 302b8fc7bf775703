using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.Engine.Renames;

/// <summary>A dotted name in which an old name has been replaced.</summary>
/// <param name="Text">The whole name with current names.</param>
/// <param name="Rename">The rename that was applied.</param>
public sealed record RenamedReference(string Text, Rename Rename);

/// <summary>The translator of dotted names, such as <c>vaults.badDebtMarked.p99</c>, to current names.</summary>
/// <param name="findKind">Returns the kind of an instance, a slot reference or a shock, or null.</param>
/// <param name="hasTotalCost">
/// True if the campaign has a cost breakdown, and none of its own sums has the old name of <c>totalCost</c>. Only then
/// is that name translated.
/// </param>
public sealed class ReferenceRenamer(Func<string, ComponentKind?> findKind, bool hasTotalCost)
{
    /// <summary>Creates the translator for the names of a bound campaign.</summary>
    public static ReferenceRenamer Create(Campaign campaign)
    {
        var hasOwnSum = campaign.Measures.Any(measure => FindTotalCostRename(measure.Name) is not null);
        return new ReferenceRenamer(
            name => FindKind(campaign.Instances, campaign.Shocks, name), campaign.Costs.Count > 0 && !hasOwnSum);
    }

    /// <summary>Translates the name of a setting. Returns null if it contains no old name.</summary>
    public RenamedReference? RenameSetting(string name) =>
        RenameMember(name, (kind, member) => RenameTable.Find(RenameScope.Parameter, kind.Name, member));

    /// <summary>
    /// Translates the name of a measure or port, which a list item or a statistic may follow. Returns null if it
    /// contains no old name.
    /// </summary>
    public RenamedReference? RenameMeasure(string name) => RenameTotalCost(name)
        ?? RenameMember(name, (kind, member) => RenameTable.Find(RenameScope.Measure, kind.Name, member));

    /// <summary>Returns the rename of a value of a setting, which is given by its current name, or null.</summary>
    public Rename? FindChoiceRename(string setting, string value)
    {
        var dot = setting.LastIndexOf('.');
        return dot > 0 && RenameTable.IsOldName(value) && findKind(setting[..dot]) is { } kind
            ? RenameTable.Find(RenameScope.Choice, kind.Name + setting[dot..], value)
            : null;
    }

    /// <summary>Translates a term of a sum, which names a measure or, if there is none, a parameter.</summary>
    internal RenamedReference? RenameTerm(string name) => RenameMeasure(name) ?? RenameMember(
        name,
        (kind, member) => kind.FindPort(member) is { Aggregation: not Aggregation.None }
            ? null
            : RenameTable.Find(RenameScope.Parameter, kind.Name, member));

    internal static ComponentKind? FindKind(
        IReadOnlyList<InstanceSpec> instances, IReadOnlyList<ShockSpec> shocks, string name) =>
        SlotNames.Find(instances, name)?.Kind ?? shocks.FirstOrDefault(shock => shock.Name == name)?.Kind;

    internal static Rename? FindTotalCostRename(string name) =>
        RenameTable.Find(RenameScope.Measure, RenameTable.CampaignOwner, name);

    private RenamedReference? RenameTotalCost(string name)
    {
        var parts = name.Split('.', 2);
        var isSum = parts.Length == 1 || StatisticCatalog.Find(parts[1]) is not null;
        return hasTotalCost && isSum && FindTotalCostRename(parts[0]) is { } rename
            ? new RenamedReference(rename.NewName + name[parts[0].Length..], rename)
            : null;
    }

    private RenamedReference? RenameMember(string name, Func<ComponentKind, string, Rename?> findRename)
    {
        var parts = name.Split('.');
        for (var i = 1; i < parts.Length; i++)
        {
            if (RenameTable.IsOldName(parts[i])
                && findKind(string.Join('.', parts[..i])) is { } kind
                && findRename(kind, parts[i]) is { } rename)
            {
                parts[i] = rename.NewName;
                return new RenamedReference(string.Join('.', parts), rename);
            }
        }

        return null;
    }
}
