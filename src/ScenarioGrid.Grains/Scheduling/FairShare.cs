using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.JobStore;

namespace ScenarioGrid.Grains.Scheduling;

/// <summary>
/// A stride scheduler that shares the workers among owners and campaigns, regardless of the size of their cells.
/// </summary>
/// <remarks>
/// Each campaign has a pass value, which grows by the work that it receives divided by its part. The campaign with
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
    /// <param name="fraction">The campaign's part of the workers, from <see cref="GetFractions"/>.</param>
    public void Charge(CampaignRecord campaign, double seconds, double fraction)
    {
        if (_passes.TryGetValue(campaign.Id, out var pass))
        {
            _lastServedPass = Math.Max(_lastServedPass, pass);
            _passes[campaign.Id] = _lastServedPass + seconds / fraction;
        }
    }

    /// <summary>Returns each campaign's part of the workers, by id. The parts add up to 1.</summary>
    /// <remarks>Owners get equal parts. Priorities divide an owner's part, so they take nothing from others.</remarks>
    public static Dictionary<string, double> GetFractions(IReadOnlyCollection<CampaignRecord> campaigns)
    {
        var ownerWeights = campaigns.GroupBy(campaign => campaign.Owner)
            .ToDictionary(owned => owned.Key, owned => owned.Sum(campaign => GetWeight(campaign.Priority)));
        var fractions = new Dictionary<string, double>(StringComparer.Ordinal);
        foreach (var campaign in campaigns)
        {
            fractions[campaign.Id] = GetWeight(campaign.Priority) / ownerWeights[campaign.Owner] / ownerWeights.Count;
        }

        return fractions;
    }

    private static double GetWeight(Priority priority) => priority switch
    {
        Priority.Low => 1,
        Priority.Normal => 4,
        _ => 16,
    };
}
