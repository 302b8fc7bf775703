using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Inputs.DataFormats;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.ModelChecking;

/// <summary>
/// The conversion of a model checker's counterexample into a campaign that simulates the same events.
/// </summary>
/// <remarks>
/// <code>
/// replay:
///   step: 1h                         simulated time between consecutive steps of the trace
///   actions: {price-falls: {shock: price-jump, market: eth, size: -25 %, fall: 40m}}
///   campaign: {...}                  the campaign, without a stress schedule
/// </code>
/// An attack is scheduled only once, at the first occurrence of its action. The model's constants and the actions that
/// are not listed have no effect on the campaign.
/// </remarks>
public static class Replay
{
    private const int MaxStepSeconds = 30 * 86_400;

    /// <summary>
    /// Creates the campaign for a trace. Returns null if the model has no replay section or the section maps no action
    /// of the trace.
    /// </summary>
    /// <param name="model">The model.</param>
    /// <param name="trace">The counterexample.</param>
    /// <param name="catalog">The kinds that the campaign may use.</param>
    /// <param name="problems">Receives the errors in the replay section.</param>
    public static Campaign? CreateCampaign(
        CheckModel model, IReadOnlyList<TraceStep> trace, ComponentCatalog catalog, DiagnosticBag problems)
    {
        ArgumentNullException.ThrowIfNull(model);
        ArgumentNullException.ThrowIfNull(trace);
        var keys = new KeyReader(problems);
        var values = new ValueReader(problems);
        if (model.Replay is not { } replay
            || keys.Map(replay, "actions") is not { } actions
            || keys.Map(replay, "campaign") is not { } campaign
            || keys.Required(replay, "step") is not { } node
            || values.ReadDuration(node, "step", 1, MaxStepSeconds) is not { } seconds)
        {
            return null;
        }

        var stress = new List<string>();
        foreach (var (i, step) in trace.Index().Where(s => s.Item.Action is not null))
        {
            if (FindEntry(actions, GetActionName(step)) is not { } entry)
            {
                continue;
            }

            // The opening brace is removed, so that the start time can be inserted as the first key.
            var fields = ToFlowYaml(entry)[1..];
            var isRepeatedAttack =
                entry.TryGet("attack", out _) && stress.Any(s => s.EndsWith(fields, StringComparison.Ordinal));
            if (!isRepeatedAttack)
            {
                stress.Add(FormattableString.Invariant($"{{at: {i * seconds} s, {fields}"));
            }
        }

        var schedule = $"scenario.stress=[{string.Join(", ", stress)}]";
        return stress.Count == 0
            ? null
            : CampaignOverrides.Read(campaign.File, campaign, [schedule], catalog, problems);
    }

    /// <summary>Returns the actions of a trace that have no shock or attack in the campaign, each once.</summary>
    public static IReadOnlyList<string> ListIgnoredActions(CheckModel model, IReadOnlyList<TraceStep> trace)
    {
        ArgumentNullException.ThrowIfNull(model);
        var actions = model.Replay is { } replay ? FindEntry(replay, "actions") : null;
        var names = trace.Where(step => step.Action is not null).Select(GetActionName).Distinct();
        return [.. names.Where(name => actions is null || FindEntry(actions, name) is null)];
    }

    private static string GetActionName(TraceStep step) => step.Action!.Split('(')[0];

    private static SpecMap? FindEntry(SpecMap map, string key) =>
        map.TryGet(key, out var node) ? node as SpecMap : null;

    private static string ToFlowYaml(SpecEntry entry) => $"{YamlText.Quote(entry.Key)}: {ToFlowYaml(entry.Value)}";

    /// <summary>Formats a node as single-line YAML (flow style).</summary>
    private static string ToFlowYaml(SpecNode node) => node switch
    {
        SpecMap map => $"{{{string.Join(", ", map.Entries.Select(ToFlowYaml))}}}",
        SpecList list => $"[{string.Join(", ", list.Items.Select(ToFlowYaml))}]",
        SpecScalar scalar => YamlText.QuoteAlways(scalar.Text),
        _ => "",
    };
}
