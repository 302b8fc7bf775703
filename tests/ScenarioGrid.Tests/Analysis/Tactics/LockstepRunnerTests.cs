using ScenarioGrid.Analysis.Tactics;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Analysis.Tactics;

public sealed class LockstepRunnerTests
{
    private readonly EchoRunner _runner = new();

    [Fact]
    public void Searches_share_batches_and_each_gets_its_own_results()
    {
        var sums = LockstepRunner.RunAll([3, 0, 1, 2], _runner, SumResults);

        Assert.Equal([9, 0, 1, 4], sums);
        Assert.Equal(["3 1 2", "3 2", "3"], _runner.Batches);
    }

    [Fact]
    public void A_failed_search_ends_the_others_and_its_error_reaches_the_caller()
    {
        var ended = 0;

        long Search(int rounds, ICaseRunner own)
        {
            try
            {
                return SumResults(rounds, own) > 1 ? 0 : throw new FormatException();
            }
            finally
            {
                ended++;
            }
        }

        Assert.Throws<FormatException>(() => LockstepRunner.RunAll([5, 1, 5], _runner, Search));
        Assert.Equal(3, ended);
        Assert.Single(_runner.Batches);
    }

    private static long SumResults(int rounds, ICaseRunner runner) =>
        Enumerable.Range(0, rounds).Sum(_ => runner.Run([new CaseRequest([], Paths: rounds)])[0].Cell);

    private sealed class EchoRunner : ICaseRunner
    {
        public List<string> Batches { get; } = [];

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            Batches.Add(string.Join(' ', requests.Select(request => request.Paths)));
            return [.. requests.Select(request => new CellResult(request.Paths, [], Error: null))];
        }
    }
}
