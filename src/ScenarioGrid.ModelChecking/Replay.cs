using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Yaml;
using ScenarioGrid.Kernel.Components;

namespace ScenarioGrid.ModelChecking;

/// <summary>Makes a campaign of a counterexample: what the model says can happen, happens to the system it stands
/// for.</summary>
/// <remarks>
/// <code>
/// replay:
///   step: 1h                         each step of the trace comes so much later than the one before
///   actions: {price-falls: {shock: price-jump, market: eth, size: -25 %}}
///   campaign: {...}                  the system, without its stress
/// </code>
/// An attack comes once, where its action first does.
/// </remarks>
public static class Replay
{
    /// <summary>The campaign of a trace; null where the model has none, or nothing in the trace is in it.</summary>
    /// <param name="model">The model.</param>
    /// <param name="trace">The counterexample.</param>
    /// <param name="catalog">The kinds that the campaign may use.</param>
    /// <param name="problems">Takes what is wrong with the replay of the model file.</param>
    public static Campaign? Of(
        CheckModel model, IReadOnlyList<TraceStep> trace, ComponentCatalog catalog, Problems problems)
    {
        ArgumentNullException.ThrowIfNull(model);
        ArgumentNullException.ThrowIfNull(trace);
        var (keys, values) = (new KeyReader(problems), new ValueReader(problems));
        if (model.Replay is not { } replay || keys.Map(replay, "actions") is not { } actions
            || keys.Map(replay, "campaign") is not { } campaign || keys.Required(replay, "step") is not { } node
            || values.Duration(node, "step", 1, 30 * 86_400) is not { } seconds)
        {
            return null;
        }

        var stress = new List<string>();
        foreach (var (i, step) in trace.Index().Where(s => s.Item.Action is not null))
        {
            if (actions.TryGet(step.Action!.Split('(')[0], out var found) && found is SpecMap entry
                && !(entry.TryGet("attack", out _)
                    && stress.Any(s => s.EndsWith(Flow(entry)[1..], StringComparison.Ordinal))))
            {
                stress.Add(FormattableString.Invariant($"{{at: {i * seconds} s, {Flow(entry)[1..]}"));
            }
        }

        return stress.Count == 0 ? null : CampaignOverrides.Read(campaign.File, campaign,
            [$"scenario.stress=[{string.Join(", ", stress)}]"], catalog, problems);
    }

    /// <summary>A tree on one line.</summary>
    private static string Flow(SpecNode node) => node switch
    {
        SpecMap map => $"{{{string.Join(", ", map.Entries.Select(e => $"{e.Key}: {Flow(e.Value)}"))}}}",
        SpecList list => $"[{string.Join(", ", list.Items.Select(Flow))}]",
        SpecScalar scalar => new StringBuilder("\"").Append(scalar.Text.Replace("\"", "\\\"", StringComparison.Ordinal))
            .Append('"').ToString(),
        _ => "",
    };
}
