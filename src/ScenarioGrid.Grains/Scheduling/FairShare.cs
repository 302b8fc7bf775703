using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// A stride scheduler that shares the workers among campaigns by priority, regardless of the size of their cells.
/// </summary>
/// <remarks>
/// Each campaign has a pass value, which grows by the work that it receives divided by its weight. The campaign with
/// the lowest pass value is served next. A campaign that is new, or has had no work available, starts from the pass
/// value of the campaign served last. It therefore neither starves nor monopolises the workers.
/// </remarks>
internal sealed class FairShare
{
    private readonly Dictionary<string, double> _passes = new(StringComparer.Ordinal);
    private double _lastServedPass;

    /// <summary>Returns the campaigns in the order in which they should be served.</summary>
    public IReadOnlyList<CampaignRecord> Order(IReadOnlyCollection<CampaignRecord> campaigns)
    {
        var ids = campaigns.Select(c => c.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var ended in _passes.Keys.Where(k => !ids.Contains(k)).ToList())
        {
            _passes.Remove(ended);
        }

        foreach (var id in ids)
        {
            _passes.TryAdd(id, _lastServedPass);
        }

        return [.. campaigns.OrderBy(c => _passes[c.Id]).ThenBy(c => c.SubmittedMs)
            .ThenBy(c => c.Id, StringComparer.Ordinal)];
    }

    /// <summary>Charges a campaign for a worker that it has received.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="seconds">The time for which it is expected to use the worker.</param>
    public void Charge(CampaignRecord campaign, double seconds)
    {
        if (_passes.TryGetValue(campaign.Id, out var pass))
        {
            _lastServedPass = Math.Max(_lastServedPass, pass);
            _passes[campaign.Id] = _lastServedPass + seconds / GetWeight(campaign.Priority);
        }
    }

    /// <summary>Returns the scheduling weight of a priority.</summary>
    public static double GetWeight(Priority priority) => priority switch
    {
        Priority.Low => 1,
        Priority.Normal => 4,
        _ => 16,
    };
}
