using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;

namespace ScenarioGrid.Bench.Survival;

/// <summary>A search of attackers' tactics that is independent of the one in a run, and by default denser.</summary>
/// <param name="Paths">The number of paths on which the tactics found are confirmed.</param>
internal sealed record TacticAudit(int Paths)
{
    /// <summary>The number of tactics per attack. A run tries about 120 at most.</summary>
    public int Tactics { get; init; } = 400;

    /// <summary>The number of common paths on which each tactic is simulated during the search.</summary>
    public int SearchPaths { get; init; } = SearchSize.MinPaths;

    /// <summary>The number that is added to the campaign's seed. A run uses 1000 and 1001.</summary>
    public uint SeedOffset { get; init; } = 2000;

    /// <summary>Searches the tactics of every attack against one configuration.</summary>
    /// <param name="campaign">The campaign.</param>
    /// <param name="settings">
    /// The values of the swept axes. For a stress case, those of the uncertainties follow.
    /// </param>
    /// <param name="runner">The executor of cases of the campaign.</param>
    /// <returns>
    /// One result per attack that takes place, with cell number 0. An attack breaks the configuration if the verdict of
    /// <see cref="TacticSearchResult.Best"/> is a failure.
    /// </returns>
    public IReadOnlyList<TacticSearchResult> Search(Campaign campaign, double[] settings, ICaseRunner runner)
    {
        var designPoints = Tactics * 2 / 3;
        var size = new SearchSize(designPoints, Tactics - designPoints, SearchPaths);
        var targets = campaign.Instances.Index()
            .Where(instance => instance.Item.Kind.IsAttack)
            .Select(attack => new AttackTarget(campaign, 0, settings, attack.Index, Paths) { SeedOffset = SeedOffset })
            .Where(target => target.IsActive);
        return [.. targets.Select(target => TacticSearch.Run(target, size, runner).Summary)];
    }
}
