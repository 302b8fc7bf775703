using System.Text;
using ScenarioGrid.Engine.Campaigns;
using ScenarioGrid.Engine.Diagnostics;
using ScenarioGrid.Engine.Loading;
using ScenarioGrid.Engine.WhatIfs;
using ScenarioGrid.Models;
using ScenarioGrid.Runs;
using ScenarioGrid.Web.Endpoints;
using ScenarioGrid.Web.Pages;

namespace ScenarioGrid.Cli.Tests.Pages;

/// <summary>The statements of a user on the tab Inputs, and the campaigns that they give.</summary>
public sealed class WhatIfEditTests
{
    private static readonly WhatIfEdit NineSigners = Today("bridge.signers", "9");
    private static readonly WhatIfEdit FiveSignatures = Today("bridge.threshold", "5");

    public static TheoryData<string> Examples =>
        [.. ExampleCampaigns.Names.Where(name => ExampleCampaigns.FindInputFiles(name).Count == 0)];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bridge_gets_five_of_nine_signers_in_either_order_as_todays_values(bool signersFirst)
    {
        var (first, errors) = await TryAsync(Open("bridge"), signersFirst ? NineSigners : FiveSignatures);

        var edited = await EditAsync(first, [.. errors.Keys, signersFirst ? FiveSignatures : NineSigners]);

        Assert.Equal(signersFirst, errors.Count > 0);
        Assert.Equal(("9", "5"), (Find(edited, "bridge.signers").Value, Find(edited, "bridge.threshold").Value));
        Assert.Null(edited.Campaign.Proposal);
        Assert.Matches("signers: 9 +# REPLACE", edited.Text);
        Assert.True(Find(edited, "bridge.signers").IsMain && Find(edited, "bridge.tvl").IsMain);
    }

    [Fact]
    [Trait("Length", "Long")]
    public async Task A_swept_value_that_contradicts_an_edit_is_named_and_can_be_changed()
    {
        var (first, errors) = await TryAsync(Open("bridge-design"), NineSigners, FiveSignatures);

        var edited = await EditAsync(first, NineSigners, new(EditKind.Tried, "bridge.threshold", "4 to 8 in 3 steps"));

        Assert.Contains("Signatures required (values to try)", errors[NineSigners], StringComparison.Ordinal);
        Assert.Equal([4, 6, 8], Enumerable.Range(0, 3).Select(edited.Campaign.Sweep.Axes[0].Value));
        Assert.Equal(5, GetSettings(edited, edited.Campaign.Current)["bridge.threshold"]);
    }

    [Fact]
    public async Task A_valid_edit_enters_the_text_beside_invalid_ones_whose_errors_name_their_fields()
    {
        WhatIfEdit[] invalid =
        [
            Today("bridge.bucketRate", "15 million"), Today("bridge.annualLoss <", "much"),
            Today("bridge.detectionTime", "1h # 2h"), Today("gone.size", "1"),
        ];

        var (edited, errors) = await TryAsync(Open("bridge"), [.. invalid, Today("bridge.tvl", "400M USD")]);

        Assert.Equal("400M USD", Find(edited, "bridge.tvl").Value);
        Assert.Equal(
            ["Refill", "Annual loss\u00a0<", "Bridge detection time", "gone.size"],
            invalid.Select(edit => errors[edit].Split(':')[0]));
    }

    [Fact]
    public async Task An_emptied_value_of_today_is_rejected_beside_a_valid_edit()
    {
        var emptied = Today("bridge.tvl", "");

        var (edited, errors) = await TryAsync(Load(BridgeCampaign.Text), emptied, Today("bridge.detectionTime", "1h"));

        Assert.Equal(emptied, Assert.Single(errors).Key);
        Assert.Contains("60M USD", errors[emptied], StringComparison.Ordinal);
        Assert.Equal("1h", Find(edited, "bridge.detectionTime").Value);
    }

    [Fact]
    public void A_breach_of_an_earlier_run_names_its_case()
    {
        var report = StoredReport.Parse("""
            {"status": "fail", "findings": [
              {"topic": "open", "code": "limit-blocks", "text": "Too high", "detail": "It is 12% (best tactic)."}]}
            """u8.ToArray());

        var remedy = Assert.Single(Remedy.List(Bind(BridgeCampaign.Text), Remedy.ListFindings(report)));

        Assert.StartsWith("It is 12% (best tactic).", remedy.Action, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_proposal_differs_from_today_only_in_what_was_proposed_and_can_be_withdrawn()
    {
        var proposed = await EditAsync(Open("bridge"), new WhatIfEdit(EditKind.Proposed, "bridge.threshold", "15"));

        var corrected = await EditAsync(proposed, Today("owner.threshold", "3"), Today("bridge.threshold", "11"));
        var withdrawn = await EditAsync(corrected, new WhatIfEdit(EditKind.Proposed, "bridge.threshold", ""));

        var today = GetSettings(corrected, corrected.Campaign.Current);
        var change = Assert.Single(GetSettings(corrected, corrected.Campaign.Proposal).Except(today));
        Assert.Equal(("bridge.threshold", 15, 11), (change.Key, change.Value, today["bridge.threshold"]));
        Assert.Equal(3, today["owner.threshold"]);
        Assert.Null(withdrawn.Campaign.Proposal);
        Assert.Equal("11", Find(withdrawn, "bridge.threshold").Value);
    }

    [Fact]
    public async Task A_setting_that_leaves_the_sweep_has_todays_value_in_every_configuration()
    {
        WhatIfEdit[] edits =
            [new(EditKind.Tried, "owner.threshold", ""), new(EditKind.Tried, "bridge.signers", "15, 19")];

        var edited = await EditAsync(Open("bridge"), edits);

        var grid = new CellGrid(edited.Campaign.Sweep, edited.Campaign.Seed);
        Assert.Equal(3 * 2 * 2, grid.Count);
        Assert.All(Enumerable.Range(0, 12), cell => Assert.Equal(2, GetSettings(edited, cell)["owner.threshold"]));
    }

    [Fact]
    public async Task A_sweep_without_todays_values_gets_them_only_when_the_user_states_one()
    {
        var other = await EditAsync(Load(BridgeCampaign.Text), Today("bridge.tvl", "70M USD"));

        var stated = await EditAsync(other, Today("bridge.bucketCapacity", "13M USD"));

        Assert.Null(other.Campaign.Current);
        Assert.Equal("12M USD", new WhatIfInputs(other.Campaign).ShownSettings["bridge.bucketCapacity"]);
        Assert.Equal(13e6, GetSettings(stated, stated.Campaign.Current)["bridge.bucketCapacity"]);
        Assert.Equal("6M USD, 12M USD, 18M USD", Find(stated, "bridge.bucketCapacity").Tried);
        Assert.Equal("busy-day", Find(stated, "rush.multiple").Section);
    }

    [Fact]
    public async Task A_draft_ends_when_each_remedy_is_accepted()
    {
        var text = Load(BridgeCampaign.Text + "draft: true\nmissing:\n  - the depth\n  - the oracle\n");

        for (var left = 3; left > 0; left--)
        {
            Assert.True(text.Campaign.IsDraft);
            text = await EditAsync(text, Remedy.List(text.Campaign, [])[0].Edit!);
        }

        Assert.Equal(BridgeCampaign.Text, text.Text);
    }

    [Fact]
    public void The_slider_of_an_amount_in_a_formula_stays_above_zero() =>
        Assert.Equal(0, Find(Open("reserve-fund"), "fund.reserve").Slider!.Min);

    [Fact]
    public void Every_example_is_offered_with_its_question() =>
        Assert.All(ExampleCampaigns.Links, link => Assert.EndsWith("?", link.Question, StringComparison.Ordinal));

    [Theory]
    [Trait("Length", "Long")]
    [Trait("Run", "Nightly")]
    [MemberData(nameof(Examples))]
    public async Task An_example_takes_another_value_today_a_proposal_and_an_edit_in_each_group(string example)
    {
        var text = Open(example);
        var inputs = new WhatIfInputs(text.Campaign).All;
        var whole = inputs.Where(input => input is { Slider: not null, Group: not InputGroup.Varied })
            .Where(input => !input.Value.AsSpan().ContainsAny(".e")).DistinctBy(input => input.Group);
        var edits = whole.Select(input => Today(input.Name, AddDecimal(input.Value))).ToList();
        if (inputs.FirstOrDefault(input => input.Tried.Contains(',') && input.Value != "1x") is { } swept)
        {
            edits.Add(Today(swept.Name, swept.Tried.Split(", ").Last(level => level != swept.Value)));
            edits.Add(new(swept.CanPropose ? EditKind.Proposed : EditKind.Tried, swept.Name, swept.Value));
        }

        var edited = await EditAsync(text, [.. edits]);

        Assert.StartsWith(text.Text.Split('\n')[0], edited.Text, StringComparison.Ordinal);
        var after = new WhatIfInputs(edited.Campaign);
        var stated = edits.FindAll(edit => edit.Kind == EditKind.Today);
        Assert.All(stated, edit => Assert.Equal(edit.Value, after.Find(edit.Name)!.Value));
    }

    private static string AddDecimal(string value) =>
        value.Insert(value.AsSpan().LastIndexOfAnyInRange('0', '9') + 1, ".0");

    private static WhatIfEdit Today(string name, string value) => new(EditKind.Today, name, value);

    private static WhatIfInput Find(WhatIfText text, string name) => new WhatIfInputs(text.Campaign).Find(name)!;

    private static Dictionary<string, double> GetSettings(WhatIfText text, long? cell)
    {
        var sweep = text.Campaign.Sweep;
        return sweep.Axes.Select(axis => axis.Name).Zip(new CellGrid(sweep, 1).Settings(cell!.Value)).ToDictionary();
    }

    private static Task<(WhatIfText Edited, Dictionary<WhatIfEdit, string> Errors)> TryAsync(
        WhatIfText text, params WhatIfEdit[] edits) => text.EditAsync(new WhatIfInputs(text.Campaign), edits);

    private static async Task<WhatIfText> EditAsync(WhatIfText text, params WhatIfEdit[] edits)
    {
        var (edited, errors) = await TryAsync(text, edits);
        Assert.True(errors.Count == 0, string.Join('\n', errors));
        return edited;
    }

    private static WhatIfText Open(string example) => Load(Encoding.UTF8.GetString(ExampleCampaigns.Read(example)));

    private static WhatIfText Load(string text) => new(text, Bind(text), other => Task.FromResult(Bind(other)));

    private static Campaign Bind(string text)
    {
        var problems = new DiagnosticBag();
        return CampaignFile.Read(text, BuiltInComponents.Catalog, problems) ?? throw new CampaignException(problems);
    }
}
