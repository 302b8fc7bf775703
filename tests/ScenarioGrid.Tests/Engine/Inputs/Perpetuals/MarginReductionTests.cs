using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Inputs.Perpetuals;
using ScenarioGrid.Kernel.Margin;

namespace ScenarioGrid.Tests.Engine.Inputs.Perpetuals;

public class MarginReductionTests
{
    private static readonly MarginMarket[] Markets =
    [
        new("BTC", 60_000, "BTC") { Tiers = [new(0, 0.025, 0.0125), new(1e5, 0.05, 0.025)] },
        new("ETH", 2000, "ETH") { Tiers = [new(0, 0.04, 0.02)], OpenInterestCap = 1e9 },
    ];

    [Theory]
    [InlineData(-0.3, 0.1)]
    [InlineData(0.2, 0.6)]
    public void The_equivalent_loans_have_the_same_equity_and_free_margin(double bitcoin, double ether)
    {
        var flat = Markets.Select(market => market with { Tiers = [market.Tiers[0]] });
        var book = Generate(accounts: 200) with { Markets = [.. flat] };

        var loans = MarginReduction.ToLoans(book);

        foreach (var (account, loan) in book.Accounts.Zip(loans.Accounts))
        {
            var state = book.Evaluate(account, [bitcoin, ether]);
            var value = loans.Evaluate(loan, [1, 1 + bitcoin, 1 + ether]);
            Assert.Equal(state.Equity, value.Pledged - value.Debt, 1e-4);
            Assert.Equal(state.Equity - state.MaintenanceMargin, value.LiquidationLimit - value.Debt, 1e-4);
        }
    }

    [Fact]
    public void The_rows_reproduce_the_negative_equity_of_the_accounts_and_keep_the_largest_apart()
    {
        var (book, error) = MarginReduction.Apply(Generate(accounts: 5000));

        var rows = book.ListRows().Select(row => row.ToList()).ToList();
        double SumDeficits(IEnumerable<List<MarginAccount>> groups, double[] moves) =>
            groups.Sum(group => Math.Max(-group.Sum(account => book.Evaluate(account, moves).Equity), 0));

        Assert.InRange(rows.Count, 100, 128);
        Assert.InRange(error.DebtAboveCollateral, 1e-9, 0.015);
        Assert.Contains([book.Accounts.MaxBy(account => book.Evaluate(account).Value)!], rows);
        foreach (var moves in new double[][] { [-0.2, -0.25], [-0.1, -0.4], [0.25, 0.3] })
        {
            var exact = SumDeficits(book.Accounts.Select(account => new List<MarginAccount> { account }), moves);
            Assert.InRange(SumDeficits(rows, moves) / exact, 0.96, 1 + 1e-9);
        }
    }

    [Fact]
    public void A_table_keeps_the_markets_and_the_accounts()
    {
        var loaded = new LoadedMarginBook(Generate(accounts: 20), OtherPositions: 3, new(10, 9, 0.01));

        var decoded = MarginTable.Decode(MarginTable.Encode(loaded));

        Assert.Equivalent(loaded, decoded, strict: true);
    }

    [Fact]
    public void A_truncated_table_is_rejected_and_a_damaged_one_throws_nothing_else()
    {
        var bytes = MarginTable.Encode(new LoadedMarginBook(Generate(accounts: 2), 0, default)).Bytes;

        for (var offset = 0; offset < bytes.Length; offset++)
        {
            var changed = bytes.ToArray();
            changed.AsSpan(offset, Math.Min(8, bytes.Length - offset)).Fill(0xFF);
            Assert.Throws<TableException>(() => MarginTable.Decode(new Table(bytes[..offset])));
            Assert.True(Record.Exception(() => MarginTable.Decode(new Table(changed))) is null or TableException);
        }
    }

    /// <summary>Generates Pareto-distributed sizes, with leverage from 0.3 to 30. A third hold both markets.</summary>
    private static MarginBook Generate(int accounts)
    {
        var random = new Random(1);
        MarginAccount CreateAccount(int number)
        {
            int[] held = number % 3 == 2 ? [0, 1] : [number % 3];
            var values = held.Select(_ => (random.Next(2) * 2 - 1) * 2000 * Math.Pow(1 - random.NextDouble(), -0.9));
            var positions = held.Zip(values, (market, value) =>
                new MarginPosition(market, value / Markets[market].MarkPrice, Markets[market].MarkPrice)).ToList();
            var total = positions.Sum(position => Math.Abs(position.Size) * position.EntryPrice);
            return new MarginAccount("", total / (0.3 * Math.Pow(100, random.NextDouble())), positions);
        }

        return new MarginBook(Markets, [.. Enumerable.Range(0, accounts).Select(CreateAccount)]) { MaxRows = 128 };
    }
}
