using ScenarioGrid.Models.Services.Parts;

namespace ScenarioGrid.Models.Tests.Services.Parts;

public class ServingParametersTests
{
    [Theory]
    [InlineData(QueueDiscipline.Fifo, 0, 0)]
    [InlineData(QueueDiscipline.CriticalFirst, 0.125, 0.125)]
    [InlineData(QueueDiscipline.CancelsFirst, 0.375, 0.125)]
    public void Cancellations_can_have_priority_but_only_critical_requests_bypass_admission_control(
        QueueDiscipline order, double urgent, double exempt)
    {
        var p = new ServingParameters { CriticalShare = new(0.125), CancelShare = new(0.25), Priority = order };
        Assert.Equal((urgent, exempt), (p.PriorityShare, p.ExemptShare));
    }

    [Fact]
    public void The_critical_and_cancellation_shares_cannot_sum_to_more_than_1()
    {
        Assert.Empty(new ServingParameters { CriticalShare = new(0.25), CancelShare = new(0.75) }.Check());
        var error = Assert.Single(new ServingParameters { CriticalShare = new(0.5), CancelShare = new(0.75) }.Check());
        Assert.Equal("cancelShare", error.Parameter);
    }
}
