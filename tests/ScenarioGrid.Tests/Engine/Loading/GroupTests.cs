using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Cases;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.Simulation;
using ScenarioGrid.Engine.Statistics;
using ScenarioGrid.Models;
using ScenarioGrid.Tests.Engine.Simulation;

namespace ScenarioGrid.Tests.Engine.Loading;

public class GroupTests
{
    private const string Limit = "limits=[loss.mean < 1B USD]";

    private static readonly string Text = TestCampaigns.ReadCase("groups");

    [Fact]
    public void One_axis_sets_every_member_and_gives_one_cell_per_level()
    {
        var plan = new ScenarioPlan(TestCampaigns.Parse(TestCampaigns.ReadCase("one-value-for-many-instances")));

        Assert.Equal(2, plan.Cells.Count);
        Assert.Equal([300, 300], GetValues(plan, 1, "pool-*.refillTime"));
        Assert.Equal("Refill time (pool-*)", plan.Axes[0].Label);
    }

    [Theory]
    [InlineData("pool-*.refillTime: [20m]", "pool-a.refillTime: [20m], pool-b.refillTime: [20m]")]
    [InlineData("pool-*.liquidity: [0.5x]", "pool-a.liquidity: [4M USD], pool-b.liquidity: [12M USD]")]
    [InlineData("lend-*.supplyCap: [2x]", "lend-a.supplyCap: [80M USD], lend-b.supplyCap: [160M USD]")]
    [InlineData("lend-*.oracle: [slow]", "lend-a.oracle: [slow], lend-b.oracle: [slow]")]
    [InlineData("lend-*.oracle.deviation: [20 %]", "feed.deviation: [20 %]")]
    [InlineData("fl*.fraction: [0.5x]", "flight.fraction: [25 %]")]
    [InlineData("cr*.at: [3x]", "crash.at: [30m]")]
    public void A_group_gives_the_same_bits_as_one_axis_per_member(string group, string members)
    {
        var hash = Hash(Bind($"sweep={{{group}}}"));

        Assert.Equal(Hash(Bind($"sweep={{{members}}}")), hash);
        Assert.NotEqual(Hash(Bind()), hash);
    }

    [Fact]
    public void Patterns_in_slots_shocks_and_sums_give_the_same_bits_as_lists()
    {
        const string Flight = "{at: 10m, shock: liquidity-flight, venue: pool-b, fraction: 50 %}";
        var text = Text.Replace("venue: pool-*", "venue: pool-a").Replace("measures:", $"    - {Flight}\nmeasures:")
            .Replace("[pool-*]", "[pool-a, pool-b]").Replace("lend-*.badDebt", "lend-a.badDebt + lend-b.badDebt");

        Assert.Equal(Hash(TestCampaigns.Parse(text)), Hash(Bind()));
    }

    [Fact]
    public void The_stored_text_has_the_shared_settings_in_each_member()
    {
        var campaign = TestCampaigns.Parse(Text);

        Assert.Equal([8e6, 24e6], GetValues(new ScenarioPlan(campaign), 0, "pool-*.liquidity"));
        Assert.Equal(campaign.Text, TestCampaigns.Parse(campaign.Text).Text);
        Assert.Equal(Hash(campaign), Hash(campaign.WithPaths(16)));
    }

    [Fact]
    public void An_override_of_a_group_replaces_the_values_of_all_members_until_a_later_one()
    {
        var plan = new ScenarioPlan(Bind("pool-*.liquidity=1M USD", "pool-a.liquidity=2M USD"));

        Assert.Equal([2e6, 1e6], GetValues(plan, 0, "pool-*.liquidity"));
    }

    [Theory]
    [InlineData("sweep")]
    [InlineData("uncertainties")]
    public void A_case_can_override_one_member_of_a_group(string section)
    {
        var campaign = Bind(section + "={pool-*.liquidity: [0.5x]}");
        var request = new CaseRequest([0.5], 8) { Overrides = [new("pool-a", "liquidity", 1e6)] };

        Assert.Equal([1e6, 12e6], GetValues(CaseSimulator.CreatePlan(campaign, request), 0, "pool-*.liquidity"));
    }

    [Theory]
    [InlineData("0 USD", 0)]
    [InlineData("none", double.PositiveInfinity)]
    public void A_multiple_leaves_a_closed_or_unlimited_member_unchanged_and_names_it(string cap, double expected)
    {
        var doubled = Bind($"lend-a.supplyCap={cap}", "sweep={lend-*.supplyCap: [2x]}");
        var current = Bind($"lend-*.supplyCap={cap}", "current={lend-*.supplyCap: 1x}");

        Assert.Equal([expected, 160e6], GetValues(new ScenarioPlan(doubled), 0, "lend-*.supplyCap"));
        Assert.Contains("lend-a", doubled.Warnings.Single(w => w.Code == GroupAxes.UnscaledCode).Message);
        Assert.Equal(Hash(Bind($"lend-*.supplyCap={cap}")), Hash(current));
        Assert.DoesNotContain(current.Warnings, warning => warning.Code == GroupAxes.UnscaledCode);
    }

    [Fact]
    public void A_limit_holds_for_each_member_and_a_price_applies_to_each()
    {
        var campaign = Bind("limits=[lend-*.badDebt.p50 < 1M USD]", "costs={caps: 1 %*lend-*.supplyCap}");

        Assert.Equal(
            ["lend-a.badDebt.p50 < 1M USD", "lend-b.badDebt.p50 < 1M USD"], campaign.Limits.Select(l => l.Text));
        Assert.Equal(1.2e6, CampaignRun.Means(campaign)("caps"), 1e-6);
    }

    [Fact]
    public void A_limit_on_a_group_that_needs_more_paths_gets_one_warning()
    {
        var campaign = Bind("limits=[lend-*.badDebt.p99 < 1M USD, lend-b.liquidated.p99 < 1M USD]");

        Assert.Equal(2, campaign.Warnings.Count(warning => warning.Code == "PATHS"));
    }

    [Fact]
    public void A_current_threshold_of_a_group_fixes_the_positions_of_each_member()
    {
        var members = Bind("current={lend-a.liquidationThreshold: 70 %, lend-b.liquidationThreshold: 70 %}");

        Assert.Equal(Hash(members), Hash(Bind("current={lend-*.liquidationThreshold: 70 %}")));
    }

    [Fact]
    public void A_varied_tactic_is_pinned_in_every_attack_of_the_group()
    {
        static string Raid(string name) =>
            $"{{name: raid-{name}, attack: stale-price-borrow, lending: lend-{name}, venue: pool-a}}";

        var campaign = Bind($"scenario.stress=[{Raid("a")}, {Raid("b")}]", "uncertainties={raid-*.at: [20m]}");

        Assert.Equal(["at", "at"], campaign.Instances.SelectMany(instance => instance.PinnedTactics));
    }

    [Theory]
    [InlineData("5M USD", 5e6, 5e6)]
    [InlineData("0.5x", 4e6, 12e6)]
    public void An_edit_of_the_campaign_keeps_a_pattern_that_needs_quotes(string level, double first, double second)
    {
        var campaign = Bind($"sweep={{'*ool-*.liquidity': [{level}]}}");
        var axis = campaign.Sweep.Axes[0];

        var edited = campaign.WithOnlyVariants([[new AxisValue(axis, axis.Value(0))]]);

        Assert.Equal([first, second], GetValues(new ScenarioPlan(edited), edited.Sweep.Presets[0].Cell, axis.Name));
    }

    [Theory]
    [InlineData("UNKNOWN_REF", "sweep={pol-*.fee: [5 bps]}")]
    [InlineData("UNKNOWN_REF", "router.venues=[pool-a, pol-*]")]
    [InlineData("UNKNOWN_REF", "flight.venue=pol-*")]
    [InlineData("UNKNOWN_REF", "limits=[lnd-*.badDebt.mean < 1 USD]")]
    [InlineData("UNKNOWN_REF", "measures.loss=lend-a.badDebt + lnd-*.badDebt")]
    [InlineData("UNKNOWN_PARAMETER", "sweep={'*-a.liquidity': [1M USD]}")]
    [InlineData("UNKNOWN_MEASURE", "limits=['*-a.badDebt.mean < 1 USD']")]
    [InlineData("UNKNOWN_MEASURE", "store=[pool-*.prize]")]
    [InlineData("OVERRIDE", "pol-*.fee=5 bps")]
    [InlineData("OVERRIDE", "lend-a.liquidationBonus=6 %")]
    [InlineData("SEVERAL", "lend-a.router=pool-*")]
    [InlineData("SEVERAL", "objectives={loss: minimise lend-*.badDebt.mean}")]
    [InlineData("GROUP", "uncertainties={pool-*.liquidity: [1M USD]}")]
    [InlineData("GROUP", "assumptions={pool-*.liquidity: [1M USD]}", Limit)]
    [InlineData("GROUP", "sweep={lend-*.supplyCap: [90M USD]}")]
    [InlineData("GROUP", "current={lend-*.supplyCap: 2x}")]
    [InlineData("GROUP", "sweep={lend-*.borrowCap: [2x]}")]
    [InlineData("GROUP", "sweep={lend-*.supplyCap: [0x, 1x]}", "lend-b.supplyCap=none")]
    [InlineData("GROUP", "sweep={lend-*.supplyCap: [1x, none]}", "lend-b.supplyCap=0 USD")]
    [InlineData("GROUP_CONFLICT", "sweep={pool-b.fee: [5 bps]}", "uncertainties={pool-*.fee: [2x]}", "pool-b.fee=0 %")]
    [InlineData("GROUP", "sweep={lend-*.ratioHigh: [2x]}")]
    [InlineData("UNIT", "sweep={lend-*.supplyCap: [2x, 90M USD]}")]
    [InlineData("RANGE", "sweep={lend-*.liquidationThreshold: [2x]}")]
    [InlineData("GROUP_CONFLICT", "sweep={pool-*.fee: [5 bps]}", "uncertainties={pool-b.fee: [9 bps]}")]
    [InlineData("GROUP_CONFLICT", "sweep={lend-a.liquidationBonus: [6 %]}")]
    public void A_mistake_with_a_group_gives_one_error(string code, params string[] overrides)
    {
        var problems = new DiagnosticBag();

        Open(Text + "current: {lend-*.liquidationBonus: 5 %}").Bind(overrides, problems);

        Assert.Equal(code, Assert.Single(problems.Sorted()).Code);
    }

    [Theory]
    [InlineData("GROUP_CONFLICT", "p*: {liquidity: 9M USD}")]
    [InlineData("NO_EFFECT", "l*: {debt: 1M USD}")]
    [InlineData("UNKNOWN_REF", "pol-*: {fee: 5 bps}")]
    [InlineData("UNKNOWN_KEY", "p*: {fea: 5 bps}")]
    public void A_mistake_in_shared_settings_gives_one_error_at_its_line(string code, string entry)
    {
        var problems = new DiagnosticBag();

        Open(Text.Replace("  stress:", $"    {entry}\n  stress:")).Bind([], problems);

        var error = Assert.Single(problems.Sorted());
        Assert.Equal((code, 22), (error.Code, error.Line));
    }

    [Fact]
    public void Patterns_cannot_describe_more_than_a_file_could_list()
    {
        var routers = string.Concat(Enumerable.Range(0, 3000).Select(number => $"    x{number}: {{}}\n"));
        var shared = $"    x*: {{kind: {new string('k', 2000)}}}\n";
        var problems = new DiagnosticBag();

        Open(Text.Replace("  stress:", $"{routers}{shared}  stress:")).Bind([], problems);

        Assert.Equal("SPEC_SIZE", Assert.Single(problems.Sorted()).Code);
    }

    [Fact]
    public void The_stored_measures_include_every_loss_and_keep_their_values()
    {
        const string Costs = "costs={idle: 1M USD * lend-*.utilisation}";
        var all = Bind(Costs);
        var few = Bind(Costs, "store=[pool-*.volume]");
        var names = few.Measures.Select(measure => measure.Name).ToList();

        Assert.Contains("pool-b.volume", names);
        Assert.InRange(names.Count, 1, all.Measures.Count / 2);
        Assert.DoesNotContain(few.UnstoredMeasures, measure => measure.Port.IsLossOrForcedTransfer);
        Assert.Equal(names.Select(CampaignRun.Means(all)), names.Select(CampaignRun.Means(few)));
    }

    internal static Campaign Bind(params string[] overrides)
    {
        var problems = new DiagnosticBag();
        return Open(Text).Bind(overrides, problems) ?? throw new CampaignException(problems);
    }

    private static CampaignSource Open(string text) =>
        CampaignSource.Open("groups.yaml", Encoding.UTF8.GetBytes(text), BuiltInComponents.Catalog, new())!;

    private static string Hash(Campaign campaign) => CellResult.Hash(CellRunner.Run(new ScenarioPlan(campaign)));

    private static IEnumerable<double> GetValues(ScenarioPlan plan, long cell, string key) =>
        from instance in plan.Campaign.Instances.Index()
        where NamePattern.Addresses(key, instance.Item.Name)
        let values = plan.GetParameterValues(instance.Index, plan.Cells.Settings(cell))
        select values[instance.Item.Kind.IndexOf(key.Split('.')[1])];
}
