using ScenarioGrid.Models.Parts.Credit;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class WaterfallTests
{
    /// <summary>The loss is 180, the reserve holds 100 and the fund 50. One unit is worth two dollars.</summary>
    [Fact]
    public void The_reserve_pays_before_the_fund_and_the_remainder_is_returned()
    {
        var waterfall = new Waterfall();
        waterfall.CreateHarness().Set(waterfall.Fund, 50);
        Vec loss = 180;
        Vec reserve = 100;
        Assert.Equal(50, waterfall.AllocateLoss(ref loss, ref reserve, dollarsPerUnit: 2, i: 0)[0]);
        Assert.Equal((30, 0, 0, 300),
            (loss[0], reserve[0], waterfall.Fund.Span[0], waterfall.InsuranceDraw.Span[0]));
    }

    [Fact]
    public void Payments_never_exceed_the_available_funds_and_reduce_the_loss_equally() =>
        Gen.Select(Gen.Double[0, 1e6], Gen.Double[-1e6, 1e6], Gen.Double[0, 1e6]).Sample((lost, earned, fund) =>
        {
            var waterfall = new Waterfall();
            waterfall.CreateHarness().Set(waterfall.Fund, fund);
            Vec loss = lost;
            Vec reserve = earned;
            waterfall.AllocateLoss(ref loss, ref reserve, dollarsPerUnit: 1, i: 0);
            var byReserve = earned - reserve[0];
            var byFund = fund - waterfall.Fund.Span[0];
            Assert.Equal(lost, byReserve + byFund + loss[0], 1e-6);
            Assert.Equal(byReserve + byFund, waterfall.InsuranceDraw.Span[0], 1e-6);
            Assert.InRange(byReserve, 0, Math.Max(earned, 0));
            Assert.InRange(byFund, 0, fund);
            Assert.True(byFund <= 0 || reserve[0] <= 0);
            Assert.True(loss[0] <= 0 || waterfall.Fund.Span[0] <= 0);
        });
}
