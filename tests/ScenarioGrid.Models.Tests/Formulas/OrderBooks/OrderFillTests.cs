using ScenarioGrid.Models.Formulas.OrderBooks;

namespace ScenarioGrid.Models.Tests.Formulas.OrderBooks;

public class OrderFillTests
{
    [Theory]
    [InlineData(0, 10, 0)]
    [InlineData(4, 10, 0.4)]
    [InlineData(9.9999999999, 10, 1)]
    [InlineData(30, 10, 1)]
    public void The_share_is_the_filled_amount_over_the_offered_amount(double filled, double offered, double share) =>
        Assert.Equal(share, OrderFill.Share(filled, offered)[0]);
}
