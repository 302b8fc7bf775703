using ScenarioGrid.Models.Parts.Credit;
using ScenarioGrid.Models.Tests.Kernel;

namespace ScenarioGrid.Models.Tests.Parts.Credit;

public class LenderTests
{
    [Fact]
    public void Attackers_share_what_is_granted_by_what_they_asked_for()
    {
        var lender = new Lender();
        lender.Hold().Set(lender.Granted, 400).Set(lender.AllAsked, 800);
        Assert.Equal((0, 100, 300), (lender.Grants(0, 0)[0], lender.Grants(0, 200)[0], lender.Grants(0, 600)[0]));
    }
}
