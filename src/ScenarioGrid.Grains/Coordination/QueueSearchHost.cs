using System.Collections.Concurrent;
using System.Text;
using ScenarioGrid.Analysis.Search;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Kernel.Numerics;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Grains.Coordination;

/// <summary>The workers of a search on a cluster, whose tasks go to its coordinator's queue.</summary>
/// <param name="submitted">The campaign that every silo has.</param>
/// <param name="queue">The queue of its cases.</param>
/// <param name="journal">Stores the campaigns that the search derives from it.</param>
/// <param name="stop">Is cancelled when the coordinator stops.</param>
internal sealed class QueueSearchHost(
    Campaign submitted, ICaseQueue queue, SearchJournal journal, CancellationToken stop) : SearchHost(queue.Rate, stop)
{
    private readonly HashSet<string> _storedVariants = [];

    /// <inheritdoc cref="QueueRunner.Authors"/>
    public ConcurrentDictionary<string, bool> Authors { get; } = new();

    protected override int Workers => queue.Workers;

    public override ICaseRunner CreateRunner(Campaign campaign, int runners = 1)
    {
        var runner = new QueueRunner(campaign, queue, Stop)
        {
            Policy = Policy, Share = DividedCells.GetShare(runners), Authors = Authors,
        };
        return new VariantRunner(runner, StoreVariant(campaign));
    }

    protected override IReadOnlyList<CellResult> RunWhole(
        Campaign campaign, IReadOnlyList<CaseRequest> cells, SearchPhase phase)
    {
        var runner = CreateRunner(campaign);
        runner.BeginStep(Step);
        return runner.Run(cells);
    }

    /// <remarks>The choice is stored as a range size, under a name that no request has.</remarks>
    protected override bool KeepDivision(Campaign campaign, CaseRequest firstCell, bool isDivided) =>
        queue.KeepDivision($"round {StoreVariant(campaign)} {firstCell.ToJson()}", isDivided ? Vec.MaxWidth : 0) > 0;

    /// <summary>Returns the <see cref="CaseRequest.Variant"/> of a campaign, once workers can read its text.</summary>
    private string? StoreVariant(Campaign campaign)
    {
        if (campaign.Text == submitted.Text)
        {
            return null;
        }

        var text = Encoding.UTF8.GetBytes(campaign.Text);
        var hash = RunFolder.ComputeInputHash(text);
        if (_storedVariants.Add(hash))
        {
            journal.AddVariantAsync(hash, text).WaitAsync(Stop).GetAwaiter().GetResult();
        }

        return hash;
    }

    /// <summary>A runner whose requests name their variant.</summary>
    private sealed class VariantRunner(ICaseRunner inner, string? variant) : ICaseRunner
    {
        public int Workers => inner.Workers;

        public void BeginStep(string name) => inner.BeginStep(name);

        public Guess? CreateGuess() => inner.CreateGuess()?.Through(own => new VariantRunner(own, variant));

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests) =>
            inner.Run([.. requests.Select(request => request with { Variant = variant })]);
    }
}
