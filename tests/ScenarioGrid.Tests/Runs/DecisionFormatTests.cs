using ScenarioGrid.Analysis.Evidence;
using ScenarioGrid.Runs;

namespace ScenarioGrid.Tests.Runs;

public class DecisionFormatTests
{
    [Fact]
    public void Evidence_of_another_layout_is_not_read_as_empty()
    {
        Assert.NotNull(DecisionFormat.Read(DecisionFormat.Write(DecisionEvidence.None, "hash"), "hash"));
        Assert.Null(DecisionFormat.Read(Checksum.Prepend("{}"u8.ToArray(), "hash"), "hash"));
    }
}
