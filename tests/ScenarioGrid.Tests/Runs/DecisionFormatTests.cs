using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Tests.Runs;

public class DecisionFormatTests
{
    [Fact]
    public void Evidence_for_other_results_is_not_read()
    {
        Assert.NotNull(DecisionFormat.Read(DecisionFormat.Write(DecisionEvidence.None, "hash"), "hash"));
        Assert.Null(DecisionFormat.Read(DecisionFormat.Write(DecisionEvidence.None, "other"), "hash"));
    }
}
