using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Client.Monitoring;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Kernel.Components;
using static ScenarioGrid.Grains.Tests.Instances.TestSnapshots;

namespace ScenarioGrid.Grains.Tests.Instances;

[Collection(nameof(RegistryFixture))]
public sealed class AnswerTests(RegistryFixture fixture)
{
    private const string LimitedBridge = "kind: multisig-bridge, tvl: 30M USD, limit: token-bucket, "
        + "bucketCapacity: 1M USD, bucketRate: 1 USD/s, responseTime: 1h";

    private const string PrincipalTokenVenue = "principal-token-venue";

    private readonly Caller _user = CreateUser();

    public static TheoryData<string> VenueKinds =>
        [.. ListKinds(family => family == Family.Venues).Except([PrincipalTokenVenue])];

    private IRegistryService Registry => fixture.Cluster.Registry;

    [Fact]
    public async Task The_difference_of_two_books_names_the_debt_that_came_close_to_liquidation()
    {
        await SnapshotTransfer.PushAsync(Registry, "aave", Lender(40), _user);
        await SnapshotTransfer.PushAsync(Registry, "aave", Lender(78, block: 1), _user);
        var diff = await Registry.DiffSnapshotsAsync("aave", null, null, _user);

        Assert.Equal("debt with health below 1.05 rose from 0 to 78M USD", diff.Sentences[0]);
        Assert.Single(diff.Sentences, sentence => sentence.StartsWith("debt with health below"));
        Assert.Equal("positions", Assert.Single(diff.Parameters).Name);
    }

    [Fact]
    public async Task A_difference_omits_the_figures_of_the_reduction()
    {
        await SnapshotTransfer.PushAsync(Registry, "aave", Lender(40), _user);
        await SnapshotTransfer.PushAsync(Registry, "aave", Lender(40, block: 1, smallBorrowers: 7), _user);
        var diff = await Registry.DiffSnapshotsAsync("aave", null, null, _user);

        Assert.DoesNotContain(diff.Sentences, sentence => sentence.Contains("simulated rows"));
    }

    [Fact]
    public async Task A_book_that_is_under_water_is_accepted_with_a_warning()
    {
        var lender = Lender(90);
        var answers = await PushAsync(lender);

        Assert.Contains(lender.Content.Warnings!, warning => warning.Contains("under water"));
        Assert.Equal(90e6, answers.Figure("debtBelowHealth105"), 1.0);
        Assert.Equal(0, answers.Figure("liquidatableAfterRise30"));
    }

    [Fact]
    public async Task Numbers_without_a_unit_are_compared_in_four_digits()
    {
        string[] values = ["0.0529087931118", "0.402757787741", "0.402761"];
        foreach (var (block, value) in values.Index())
        {
            var lender = Lender(40, block);
            var definition = $"{lender.Content.Definition.TrimEnd()}\ninitialUtilisation: {value}\n";
            var content = lender.Content with { Definition = definition };
            await SnapshotTransfer.PushAsync(Registry, "aave", new(content, lender.Tables), _user);
        }

        var diff = await Registry.DiffSnapshotsAsync("aave", 1, 2, _user);

        Assert.Equal("initialUtilisation changed from 0.05291 to 0.4028", Assert.Single(diff.Sentences));
        Assert.Empty((await Registry.DiffSnapshotsAsync("aave", 2, 3, _user)).Sentences);
    }

    [Fact]
    public async Task A_difference_has_a_newly_stated_asset_but_not_another_way_to_write_a_value()
    {
        var time = Lender(40).Content.DataTime;
        SnapshotContent[] versions =
        [
            new("{kind: multisig-bridge, tvl: 60M USD, detectionTime: 2h}", time.AddMinutes(-1)),
            new("{kind: multisig-bridge, tvl: 60M USD, detectionTime: 120m}", time) { Asset = "WETH" },
        ];
        foreach (var content in versions)
        {
            await SnapshotTransfer.PushAsync(Registry, "safe", new(content, TableSet.Empty), _user);
        }

        var diff = await Registry.DiffSnapshotsAsync("safe", null, null, _user);

        Assert.Equal(new("asset", null, "WETH"), Assert.Single(diff.Parameters));
    }

    [Fact]
    public async Task The_exposure_describes_all_accounts_of_a_book_that_is_stored_in_fewer_rows()
    {
        const int Borrowers = 400;
        var lender = Lender(40, smallBorrowers: Borrowers);
        var answers = await PushAsync(lender);
        var debts = Enumerable.Range(1, Borrowers).Where(i => 0.7 * 1600 * (10 + i) < 900 * i).Sum(i => 900.0 * i);
        var afterHalving = Enumerable.Range(1, Borrowers).Where(i => 800 * (10 + i) < 900 * i).Sum(i => 900.0 * i);

        Assert.True(answers.Exposure!.IsFullBook);
        Assert.Equal(Borrowers + 1, answers.Exposure.Health.Sum(band => band.Accounts));
        Assert.Equal(debts, answers.Figure("liquidatableAfterFall30"), 1e-3);
        Assert.Equal(afterHalving, answers.Figure("liquidatableAfterFall50"), 1e-3);
        Assert.False((await Registry.PushSnapshotAsync("it", lender.Content, _user)).IsNewVersion);
    }

    [Fact]
    public async Task The_depth_of_a_constant_product_pool_follows_its_invariant()
    {
        var answers = await PushAsync(Pool(100).WithoutTables());
        Assert.All(answers.Depth!.Sales, sale =>
        {
            var net = 0.997 * sale.Size;
            Assert.Equal(1 - Math.Pow(50e6 / (50e6 + net), 2), sale.PriceImpact, 1e-9);
            Assert.Equal(1 - 50e6 * net / (50e6 + net) / sale.Size, sale.Slippage, 1e-6);
        });
    }

    [Theory]
    [MemberData(nameof(VenueKinds))]
    public async Task A_larger_sale_at_any_venue_has_more_slippage(string kind)
    {
        var sales = (await PushAsync(Create($"kind: {kind}").WithoutTables())).Depth!.Sales;
        var text = string.Join("; ", sales.Select(sale => sale.ToString()));
        var isOrdered = sales.Zip(sales[1..], (a, b) => a.Size <= b.Size && a.Slippage <= b.Slippage + 1e-9);
        Assert.False(isOrdered.Contains(false), text);
        Assert.True(sales[^1] is { Size: > 0, Slippage: > 0 and < 1 }, text);
        Assert.True(sales.All(sale => sale.Slippage < sale.PriceImpact + 0.01), text);
    }

    [Fact]
    public async Task A_venue_whose_curve_depends_on_its_market_reports_no_depth() =>
        Assert.Null((await PushAsync(Create($"kind: {PrincipalTokenVenue}").WithoutTables())).Depth);

    [Theory]
    [InlineData("kind: council-treasury, value: 30M USD", 30e6)]
    [InlineData("kind: multisig-bridge, tvl: 30M USD", 30e6)]
    [InlineData(LimitedBridge + ", detectionTime: 1h", 30e6)]
    [InlineData(LimitedBridge + ", immutable: true", 30e6)]
    [InlineData(LimitedBridge + ", immutable: true, detectionTime: 1h", 1_007_200)]
    public async Task Only_a_fully_stated_limit_without_an_owner_bounds_the_value_at_risk(
        string definition, double atRisk)
    {
        var content = Create($"{{{definition}, signers: 5, threshold: 3}}");
        var answers = await PushAsync(content.WithoutTables());
        Assert.StartsWith("3 of 5", answers.Routes.Single(route => route.Name == "signers").Needs);
        Assert.Contains(answers.Figures, figure => figure.Name == ExactFigure.QuorumLoss);
        Assert.Equal(30e6, answers.Security!.ValueHeld);
        Assert.Equal(atRisk, answers.Security.ValueAtRisk!.Value, 1.0);
    }

    [Fact]
    public async Task A_quota_bounds_a_theft_only_with_its_period()
    {
        const string Quota = "kind: multisig-bridge, tvl: 30M USD, immutable: true, detectionTime: 5h, "
            + "responseTime: 1h, limit: quota, quota: 1M USD, nettedShare: 0 %";
        SnapshotContent Describe(string text) => Create($"{{{text}}}") with { Asset = "WETH" };

        var error = await Assert.ThrowsAsync<GridException>(() => PushAsync(Describe(Quota).WithoutTables()));
        var answers = await PushAsync(Describe($"{Quota}, quotaPeriod: 1h").WithoutTables());

        // The thief takes the quota that is about to end, the one that then begins, and six more in six hours.
        Assert.Contains("must set quotaPeriod,", error.Message, StringComparison.Ordinal);
        Assert.Equal(8e6, answers.Security!.ValueAtRisk!.Value, 1.0);
    }

    [Fact]
    public async Task Every_protocol_and_bridge_can_be_registered_with_its_defaults()
    {
        Family[] families = [Family.Bridges, Family.Governance, Family.Lending, Family.Margin, Family.Routes];
        foreach (var kind in ListKinds(families.Contains))
        {
            Assert.NotEmpty((await PushAsync(Create($"kind: {kind}").WithoutTables())).Notes);
            await Registry.RemoveInstanceAsync("it", _user);
        }
    }

    private static IEnumerable<string> ListKinds(Func<Family, bool> isIncluded) => MonitoringCluster.Catalog
        .Components.Values.Where(kind => isIncluded(kind.Family)).Select(kind => kind.Name).Order();

    private async Task<InstanceAnswers> PushAsync(PreparedSnapshot snapshot)
    {
        await SnapshotTransfer.PushAsync(Registry, "it", snapshot, _user);
        return await Registry.GetAnswersAsync("it", null, _user);
    }
}
