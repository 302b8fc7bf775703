using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Statistics;

namespace ScenarioGrid.Tests.Engine.Cases;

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
    public void A_failed_search_ends_the_later_ones_and_its_error_reaches_the_caller()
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
        Assert.Equal(["5 1 5", "5", "5", "5", "5"], _runner.Batches);
    }

    [Theory]
    [InlineData(1, "3,3,3,2,2")]
    [InlineData(8, "3 2 1 4,3 2,3")]
    public void The_outcomes_up_to_the_last_one_do_not_depend_on_the_workers(int workers, string batches)
    {
        var runner = new EchoRunner { Workers = workers };

        // The third search fails first, but a sequence would never have reached it.
        long Search(int rounds, ICaseRunner own) =>
            SumResults(rounds, own) is > 1 and var sum ? sum : throw new FormatException();

        Assert.Equal([9, 4], LockstepRunner.RunUntil([3, 2, 1, 4], runner, Search, isLast: sum => sum == 4));
        Assert.Equal(batches, string.Join(',', runner.Batches));
    }

    [Fact]
    public void A_search_that_may_be_wasted_waits_unless_workers_would_idle()
    {
        var runner = new EchoRunner { Workers = 4 };

        LockstepRunner.RunUntil([16, 24, 8], runner, (paths, own) => own.Run([new([], paths)]), isLast: _ => false);

        Assert.Equal(["16 8", "24"], runner.Batches);
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void A_quarantined_case_ends_the_searches_only_if_they_need_it(bool isNeeded)
    {
        var runner = new EchoRunner { Workers = 8, QuarantinedPaths = 2 };

        List<long> Run() => LockstepRunner.RunUntil([3, 2], runner, SumResults, isLast: _ => !isNeeded);

        if (isNeeded)
        {
            Assert.Throws<QuarantinedCaseException>(Run);
        }
        else
        {
            Assert.Equal([9], Run());
        }
    }

    private static long SumResults(int rounds, ICaseRunner runner) =>
        Enumerable.Range(0, rounds).Sum(_ => runner.Run([new CaseRequest([], Paths: rounds)])[0].Cell);

    private sealed class EchoRunner : ICaseRunner
    {
        public int Workers { get; init; } = 1;

        public int? QuarantinedPaths { get; init; }

        public List<string> Batches { get; } = [];

        public IReadOnlyList<CellResult> Run(IReadOnlyList<CaseRequest> requests)
        {
            Batches.Add(string.Join(' ', requests.Select(request => request.Paths)));
            return requests.Any(request => request.Paths == QuarantinedPaths)
                ? throw new QuarantinedCaseException("case", "SILO_DEATH")
                : [.. requests.Select(request => new CellResult(request.Paths, [], Error: null))];
        }
    }
}
