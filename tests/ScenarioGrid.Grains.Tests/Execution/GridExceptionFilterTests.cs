using ScenarioGrid.Client.Contracts;
using ScenarioGrid.Grains.Execution;

namespace ScenarioGrid.Grains.Tests.Execution;

public sealed class GridExceptionFilterTests
{
    [Theory]
    [InlineData(typeof(SiloUnavailableException), GridErrorCode.Timeout)]
    [InlineData(typeof(TimeoutException), GridErrorCode.Timeout)]
    [InlineData(typeof(InvalidOperationException), GridErrorCode.Internal)]
    public void The_loss_of_a_silo_that_a_grain_calls_is_an_error_that_clients_retry(Type type, GridErrorCode code)
    {
        var failure = (Exception)Activator.CreateInstance(type)!;

        Assert.Equal(code, GridExceptionFilter.ToGridException(failure, "Push").Code);
    }
}
