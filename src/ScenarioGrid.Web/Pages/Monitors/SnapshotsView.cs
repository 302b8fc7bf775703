using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Kernel.Components;
using ScenarioGrid.Reporting.Formatting;
using ScenarioGrid.Reporting.Html.Components;

namespace ScenarioGrid.Web.Pages.Monitors;

/// <summary>The selected snapshot of an instance, its differences from another, and a page of all snapshots.</summary>
/// <param name="Status">The state of the instance.</param>
/// <param name="Choice">The selections in the URL.</param>
/// <param name="Selected">The selected snapshot.</param>
/// <param name="Answers">The figures of the selected snapshot.</param>
/// <param name="Diff">The differences, or null if there is no earlier snapshot.</param>
public sealed record SnapshotsView(
    InstanceStatus Status, SnapshotChoice Choice, Snapshot Selected, InstanceAnswers Answers, SnapshotDiff? Diff)
{
    private const string SlippageKey = "slippageLimit";

    /// <summary>A page of the snapshots, newest first.</summary>
    public required IReadOnlyList<SnapshotSummary> Page { get; init; }

    public required bool HasOlder { get; init; }

    /// <summary>The split of sales if the instance is a router, or else null.</summary>
    public RouterSplit? Split { get; init; }

    /// <summary>The reason why the typed sale was rejected, or null.</summary>
    public string? SaleError { get; init; }

    /// <summary>The slippage limit of the selected version, or null if its kind has none.</summary>
    public string? SlippageLimit => Kind?.Parameters.FirstOrDefault(p => p.Name == SlippageKey) is { } limit
        ? InstanceDefinition.Flatten(Selected.Content.Definition).GetValueOrDefault(SlippageKey)
            ?? $"{QuantityFormat.Input(limit.Default, limit.Unit)} (the default)"
        : null;

    /// <summary>The kind of the instance, or null if this server does not know it.</summary>
    public ComponentKind? Kind { get; init; }

    public string Url => PageUrls.ForInstance(Status.Owner, Status.Name);

    public int Version => Selected.Summary.Version;

    public bool IsLatest => Version >= Status.Latest?.Version;

    /// <summary>
    /// The versions that can be compared. The selected ones stay available on every page of the list, so that any two
    /// can be chosen.
    /// </summary>
    public IEnumerable<SnapshotSummary> Options => Page.Concat([Selected.Summary, Diff?.From, Status.Latest])
        .OfType<SnapshotSummary>().DistinctBy(summary => summary.Version)
        .OrderByDescending(summary => summary.Version);

    /// <summary>Links to the other pages of the list.</summary>
    public IEnumerable<LinkView> Pages
    {
        get
        {
            if (HasOlder)
            {
                yield return CreatePageLink("Older snapshots", Page[^1].Version);
            }

            if (Choice.Before is not null)
            {
                yield return CreatePageLink("Newest snapshots", null);
            }
        }
    }

    /// <summary>Returns the label of a parameter, such as "Value locked" for "tvl".</summary>
    public string GetLabel(string key) => Prose.Capitalise(
        SettingLabels.GetName(key, Kind?.Parameters.FirstOrDefault(parameter => parameter.Name == key)));

    public string GetUrl(SnapshotSummary summary) =>
        new SnapshotChoice(null, summary.Version, Choice.Before).CreateUrl(Url);

    private LinkView CreatePageLink(string text, int? before) =>
        new(text, (Choice with { Before = before }).CreateUrl(Url) + "#snapshots");
}
